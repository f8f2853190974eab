using System.Text.RegularExpressions;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Health.Rules;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>Runs <c>up</c> and <c>destroy</c>, and follows the advice of their messages until all is ok.</summary>
internal sealed partial class Person(LifecycleWorld world)
{
    private const int MaxAttempts = 12;

    private readonly Deployment _own = world.Own;
    private readonly SortedSet<string> _consent = new(StringComparer.Ordinal);

    /// <summary>The declared number of members.</summary>
    public int Size { get; set; }

    /// <summary>Runs <c>up</c> once, and returns whether it has succeeded.</summary>
    /// <param name="steps">The number of requests after which it is killed; null for never.</param>
    public async Task<bool> UpAsync(int? steps) => await RunAsync(_own, Size, steps) is null;

    /// <summary>The twin's person allows nothing, and destroys the twin if its <c>up</c> is refused.</summary>
    public async Task UpTwinAsync(int size)
    {
        if (await RunAsync(world.Twin, size, steps: null) is not null)
            await DestroyAsync(world.Twin);
    }

    public Task DestroyAsync(Deployment deployment)
    {
        world.Log($"destroy {deployment.Namespace}");
        return deployment.DestroyAsync();
    }

    /// <summary>Runs <c>up</c> and follows its advice until it succeeds, and <c>status</c> finds nothing.</summary>
    public async Task ReturnToOkAsync()
    {
        var problem = "";
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            if (await RunAsync(_own, Size, steps: null) is { } failure)
            {
                problem = failure.Message;
                await FollowAsync(failure);
            }
            else if (await FindProblemAsync() is { } finding)
            {
                problem = $"after up, status says: {finding}";
                world.Log(problem);
                await world.PassAsync(1_000, 3_000);
            }
            else
            {
                world.Log("status is ok");
                _consent.Clear();
                return;
            }

            world.HasLatePods = false;
        }

        throw world.Fail($"no advice leads back to ok: {problem}");
    }

    private static IReadOnlyList<Diagnostic> FindingsOf(Exception failure) => failure switch
    {
        DiagnosticException refusal => refusal.Diagnostics,
        StoppedException stop => stop.Diagnostics,
        _ => [],
    };

    [GeneratedRegex("(adopt|discard)-[0-9a-f]{8}")]
    private static partial Regex ConsentCode();

    /// <returns>Null if <c>up</c> has succeeded.</returns>
    private async Task<Exception?> RunAsync(Deployment deployment, int size, int? steps)
    {
        var name = $"up {deployment.Namespace}";
        world.Log($"{name} with {size}");
        var run = new UpRun(world, steps) { Consent = deployment == _own ? string.Join(',', _consent) : "" };
        var work = deployment.UpAsync(run, size);
        try
        {
            if (await Task.WhenAny(work, run.Killed) != work)
                throw new IOException("it was killed");
            await work;
            world.Log($"{name} succeeds");
            return null;
        }
        catch (Exception failure) when (FindingsOf(failure).Count > 0 || failure.IsRequestFailure())
        {
            // The remedies are left out, because their consent codes are random.
            var findings = FindingsOf(failure).Select(finding => $"{finding.Code} {finding.Text}");
            world.Log($"{name} fails: {string.Join(' ', findings.DefaultIfEmpty(failure.Message))}");
            return failure;
        }
    }

    private async Task FollowAsync(Exception failure)
    {
        if (failure is TimeoutException)
            Follow(null);

        foreach (var finding in FindingsOf(failure))
        {
            // Another name for either deployment separates them, and so does the end of the twin.
            var mayBeTwin = finding.Is(StorageErrors.FolderInUse) || finding.Is(StorageErrors.ForeignFolder);
            if (mayBeTwin && world.Twin.Pods.Any(pod => pod.IsDeclared))
                await DestroyAsync(world.Twin);
            else if (ConsentCode().Matches(finding.Remedy) is { Count: > 0 } codes)
                _consent.Add(_own.MayAdopt(finding) && world.OneIn(3) ? codes[0].Value : codes[^1].Value);
            else if (!finding.Is(StorageErrors.FolderInUse))
                Follow(finding);
        }

        await world.PassAsync(200, 2_000);
    }

    private void Follow(Diagnostic? finding) =>
        Size = _own.FollowAdvice(finding, Size) ?? throw world.Fail($"this leaves no way on: {finding}");

    private async Task<string?> FindProblemAsync()
    {
        if (_own.Pods.FirstOrDefault(pod => pod.IsDeclared && !pod.IsReady) is { } unready)
            return $"{unready.Name} isn't ready";
        if (await _own.ObserveAsync(Size) is not { } topology)
            return null;

        var observation = new Observation(DateTimeOffset.UnixEpoch) { Topologies = [topology] };
        var findings = TopologyRules.Find(new HealthContext(new Declaration([]), observation));
        return findings.FirstOrDefault(finding => finding.Level != HealthLevel.Ok)?.ToString();
    }
}
