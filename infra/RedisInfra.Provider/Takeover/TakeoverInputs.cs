using System.Runtime.CompilerServices;
using System.Text.Json;
using Pulumi;
using RedisInfra.Admin.Takeover;
using RedisInfra.Model.Takeover;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Takeover;

/// <summary>The inputs of a TakeoverCheck or of a Takeover.</summary>
internal sealed class TakeoverInputs(AliasInputs aliases, TakeoverRequest request) : IInputs<TakeoverInputs>
{
    public string Id => aliases.Id;

    public AliasInputs Aliases => aliases;

    public TakeoverRequest Request => request;

    /// <summary>The passwords of the source; null or empty for none.</summary>
    public (string? OfServers, string? OfSentinels) Passwords { get; private init; }

    /// <summary>The declared passwords of the deployment's default user.</summary>
    public IReadOnlyList<string> OwnPasswords { get; private init; } = [];

    /// <summary>The same for its Sentinels.</summary>
    public IReadOnlyList<string> OwnSentinelPasswords { get; private init; } = [];

    public static TakeoverInputs? Read(InputReader reader)
    {
        var (request, own) = (reader.Text("request"), reader.Texts("ownPasswords"));
        var ofSentinels = reader.Texts("ownSentinelPasswords");
        var passwords = (reader.Text("password"), reader.Text("sentinelPassword"));
        return AliasInputs.Read(reader) is not { } aliases ? null
            : new(aliases, JsonSerializer.Deserialize(request!, TakeoverJson.Default.TakeoverRequest)!)
            {
                Passwords = passwords,
                OwnPasswords = own,
                OwnSentinelPasswords = ofSentinels is [] ? own : ofSentinels,
            };
    }

    /// <summary>Does a part of the takeover. It stops when the engine ends.</summary>
    public async Task RunAsync(
        ProviderEnvironment environment, EngineLog log, Urn? urn, Func<TakeoverRun, CancellationToken, Task> act,
        CancellationToken token)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(token, environment.EngineGone);
        await using var client = await environment.OpenClient(aliases.Kubernetes, either.Token);
        var run = new TakeoverRun(new KubernetesSite(client, this, environment.Time), request, environment.Time)
        {
            Report = urn is { } at ? ProgressPace.Of<string>(text => log.Progress(at, text)) : _ => { },
            Warn = warning => urn is { } own ? log.WarnAsync(own, $"{warning}") : Task.CompletedTask,
        };
        await act(run, either.Token);
    }

    /// <summary>Both steps have work until the switch is done, so each update repeats a rehearsal.</summary>
    public async IAsyncEnumerable<Drift> WatchAsync(
        ProviderEnvironment environment, EngineLog log, [EnumeratorCancellation] CancellationToken token)
    {
        var hasWork = false;
        await RunAsync(environment, log, null, async (run, limit) => hasWork = await run.HasWorkAsync(limit), token);
        yield return hasWork ? Drift.Work : Drift.None;
    }
}
