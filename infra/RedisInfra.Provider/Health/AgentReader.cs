using System.Collections.Concurrent;
using k8s.Models;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Asks each agent of one observation once, or twice if it is silent. The first connection to a server asks its agent
/// on the way, which then relays the same tunnel to the server.
/// </summary>
/// <param name="objects">The reader that has read the pods and their Secrets.</param>
/// <param name="pods">The pods that have a running agent, by their names.</param>
internal sealed class AgentReader(
    NodeAwareConnector connector, ObjectReader objects, Dictionary<string, (ObservedPod Pod, V1Pod Model)> pods,
    TimeProvider time) : IMemberConnector
{
    private const string Silence = "its agent doesn't answer in time";

    private readonly ConcurrentDictionary<string, TaskCompletionSource<ObservedPod>> _firstAnswers = new();
    private readonly long _startedAt = time.GetTimestamp();

    /// <summary>Whether to ask for users and settings that were changed by hand, too.</summary>
    public bool FindsDrift { get; init; }

    public bool CanReachAnnounced => false;

    /// <summary>Returns the pod with the answer of its agent, or with the reason why there is none.</summary>
    /// <param name="topologies">Ends when no more connections to servers are opened.</param>
    public async Task<ObservedPod> AskAsync(ObservedPod pod, Task topologies, CancellationToken cancellationToken)
    {
        if (!pods.ContainsKey(pod.Name))
            return pod;
        if (IsServing(pod))
            await topologies;

        var first = _firstAnswers.TryGetValue(pod.Name, out var asked)
            ? await asked.Task
            : (await AskOnceAsync(pod.Name, relayPort: null, cancellationToken)).Pod;

        // A busy machine or a short pause can make one attempt time out.
        var isUnanswered = first.AgentFailure is { IsNodeUnreachable: false }
            || first.Agent?.Health?.HasTimedOut() is true;
        return isUnanswered ? (await AskOnceAsync(pod.Name, relayPort: null, cancellationToken)).Pod : first;
    }

    public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
    {
        var answer = new TaskCompletionSource<ObservedPod>();
        var isFirst = pods.TryGetValue(member.Name, out var found) && IsServing(found.Pod)
            && _firstAnswers.TryAdd(member.Name, answer);
        if (!isFirst)
            return await connector.ConnectAsync(member, cancellationToken);

        try
        {
            var (pod, relay) = await AskOnceAsync(member.Name, member.Port, cancellationToken);
            answer.SetResult(pod);
            return relay ?? await connector.ConnectAsync(member, cancellationToken);
        }
        finally
        {
            answer.TrySetResult(Failed(found.Pod, Silence));
        }
    }

    public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
        connector.GossipIpAsync(member, cancellationToken);

    private static bool IsServing(ObservedPod pod) =>
        pod is { IsReady: true, Container: ServerContainers.Redis or ServerContainers.Sentinel };

    /// <returns>The answer, and the connection to the server if one was asked for and the server is healthy.</returns>
    private async Task<(ObservedPod Pod, Stream? Relay)> AskOnceAsync(
        string name, int? relayPort, CancellationToken cancellationToken)
    {
        var (pod, model) = pods[name];
        var secret = PodAgent.From(model).Secret;
        if (PodAgent.CredentialIn(objects.Find<V1Secret>(secret)) is not { } credential)
        {
            var why = objects.WhyMissing(Kinds.Secret, secret);
            return (Failed(pod, $"the Secret {secret} can't be read: {why}"), null);
        }

        var findsDrift = FindsDrift && IsServing(pod);
        var call = new AgentCall.CheckHealth { FindsDrift = findsDrift ? true : null, RelayPort = relayPort };
        Stream? tunnel = null;
        try
        {
            tunnel = await connector.ConnectAsync(new Member(name, 0, 0, name, PodLayout.CallPort), cancellationToken);
            using (var greeting = new AnswerLimit(ServerReader.Timeout, time, cancellationToken))
                await PodAgent.ReadGreetingAsync(tunnel, greeting.Token);

            // An agent that greets is alive. On a busy node, giving up early and asking again only doubles its work.
            using var limit = new AnswerLimit(Timeouts.Read, time, cancellationToken);
            var askedAt = time.GetElapsedTime(_startedAt);
            var reply = await PodAgent.AskAsync(tunnel, new AgentRequest(credential, call), limit.Token);
            var times = (askedAt, time.GetElapsedTime(_startedAt));
            var answered = WithReply(pod, reply, findsDrift) with { AgentTimes = times };
            if (relayPort is null || reply.Health is not { ClientError: null })
                return (answered, null);

            await tunnel.WriteAsync(new byte[1], limit.Token);
            return (answered, Interlocked.Exchange(ref tunnel, null));
        }
        catch (Exception exception) when (MissingAnswers.GaveNoAnswer(exception, cancellationToken))
        {
            return (Failed(pod, exception is OperationCanceledException ? Silence : exception.Message), null);
        }
        finally
        {
            if (tunnel is not null)
                await tunnel.DisposeAsync();
        }
    }

    private ObservedPod WithReply(ObservedPod pod, AgentReply reply, bool findsDrift)
    {
        if (reply.Health is null)
            return Failed(pod, reply.Message is "" ? reply.WhyIncomplete : $"its agent says: {reply.Message}");

        pod = pod with { Agent = reply };
        if (!findsDrift || reply.Health.ClientError is not null)
            return pod;
        return reply.Drift is { } changes ? pod with { ManualChanges = changes } : Failed(pod, reply.WhyIncomplete);
    }

    private ObservedPod Failed(ObservedPod pod, string reason) =>
        pod with { AgentFailure = new AgentFailure(reason, connector.IsUnreachable(pod.Node)) };
}
