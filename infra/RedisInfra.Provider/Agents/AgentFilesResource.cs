using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Agents;

/// <summary>
/// redisinfra:index:AgentFiles: the agent's program, in a ConfigMap whose name never changes. So another version
/// restarts no pod: running agents replace themselves, and the update waits for that.
/// </summary>
internal sealed class AgentFilesResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.AgentFiles, AgentFilesInputs>
{
    private const string Progress = "running agents are replaced: no server restarts";
    private const int MostNamed = 6;

    /// <summary>A kubelet may take almost two minutes to write a new ConfigMap.</summary>
    private static readonly TimeSpan s_replacedWithin = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan s_askAgain = TimeSpan.FromSeconds(1);

    protected override Task<PropertyBag> CheckAsync(
        CheckRequest request, AgentFilesInputs? inputs, List<CheckFailure> failures,
        CancellationToken cancellationToken) =>
        Task.FromResult(request.NewInputs.SetItem("build", new PropertyValue(AgentProgram.Build)));

    protected override async IAsyncEnumerable<Drift> WatchAsync(
        AgentFilesInputs inputs, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await using var objects = await environment.OpenObjects(inputs.Kubernetes, cancellationToken);
        var found = await objects.GetAsync(inputs.Place, cancellationToken);
        yield return JsonNode.DeepEquals(found?["binaryData"], AgentFilesInputs.Data) ? Drift.None : Drift.Work;
    }

    protected override Task PreviewAsync(Change<AgentFilesInputs> change, CancellationToken cancellationToken) =>
        change.Old is null ? Task.CompletedTask : log.InfoAsync(change.Urn, Progress);

    protected override Task RunAsync(Change<AgentFilesInputs> change, CancellationToken cancellationToken) => ActAsync(
        change.Inputs, "written", async () =>
        {
            await using var objects = await environment.OpenObjects(change.Inputs.Kubernetes, cancellationToken);
            await using var pods = await environment.OpenKubernetes(change.Inputs.Kubernetes, cancellationToken);
            // A pod that isn't ready may need this update to work again, so it doesn't stop it.
            var ready = await ReadyAsync(pods, change.Inputs, cancellationToken);
            await objects.ApplyAsync(change.Inputs.Map, cancellationToken);
            await AwaitAgentsAsync(change, pods, ready, cancellationToken);
        });

    protected override Task RemoveAsync(Urn urn, AgentFilesInputs inputs, CancellationToken cancellationToken) =>
        environment.CleanUpAsync(
            inputs.Kubernetes,
            objects => ActAsync(inputs, "deleted", () => objects.DeleteAsync(inputs.Place, cancellationToken)),
            why => log.WarnAsync(
                urn, $"{Failure(inputs, "deleted", why.TrimEnd('.')) with { Severity = Severity.Warning }}"),
            cancellationToken);

    private static async Task<List<PodState>> ReadyAsync(
        IKubernetesPods pods, AgentFilesInputs inputs, CancellationToken cancellationToken) =>
        [.. (await pods.PodsAsync(inputs.Pods, cancellationToken)).Where(pod => pod.IsReady && pod.HasAgent)];

    private async Task AwaitAgentsAsync(
        Change<AgentFilesInputs> change, IKubernetesPods pods, List<PodState> left, CancellationToken cancellationToken)
    {
        var (start, why) = (environment.Time.GetTimestamp(), "");
        while (left.Count > 0)
        {
            log.Progress(change.Urn, Progress);
            var existing = await pods.PodsAsync(change.Inputs.Pods, cancellationToken);
            left.RemoveAll(pod => existing.All(one => one.Name != pod.Name));
            var isReplaced = await Concurrently.SelectAsync(left, IsReplacedAsync);
            left = [.. left.Where((_, index) => !isReplaced[index])];
            if (left.Count == 0)
                return;
            if (environment.Time.GetElapsedTime(start) > s_replacedWithin)
            {
                throw new DiagnosticException(new Diagnostic(
                    "RI4633", Amounts.List(left.Select(pod => pod.Name), MostNamed), "the new agent should run there",
                    why, "No server was restarted. Read the log of the container \"agent\", and run up again"));
            }

            await Task.Delay(s_askAgain, environment.Time, cancellationToken);
        }

        Task<bool> IsReplacedAsync(PodState pod) => environment.AskAsync(
            Timeouts.Read,
            async token =>
            {
                await pods.RefreshAsync(pod.Name, $"{environment.Time.GetTimestamp()}", token);
                var reply = await pods.CallAsync(pod.Agent, new AgentCall.GetStatus(), token);
                why = reply.Status is null ? reply.Message : "the old one still runs";
                return reply.Status?.Build == AgentProgram.Build;
            },
            reason => Task.FromResult(why = reason), cancellationToken);
    }

    private static Task ActAsync(AgentFilesInputs inputs, string verb, Func<Task> act) =>
        act.ExplainedAsync(why => Failure(inputs, verb, why));

    private static Diagnostic Failure(AgentFilesInputs inputs, string verb, string why) => new(
        "RI4632", inputs.Place.Words, $"it should be {verb}", $"that failed: {why}",
        "Check that its namespace exists and that you have the right to do this, then run up again");
}
