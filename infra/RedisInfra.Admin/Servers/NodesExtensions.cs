using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Servers;

/// <summary>Common commands for members.</summary>
public static class NodesExtensions
{
    /// <summary>Sends commands to a member and throws if a reply is an error.</summary>
    /// <exception cref="RedisErrorException">The first error among the replies.</exception>
    public static Task<RespValue[]> ExecuteAsync(
        this INodes nodes, Member member, IReadOnlyList<RespCommand> commands, CancellationToken cancellationToken) =>
        nodes.At(member).ExecuteAsync(commands, cancellationToken);

    /// <summary>Wraps one member as a single server, for code that doesn't deal with several members.</summary>
    internal static KeyServer At(this INodes nodes, Member member) => new(
        member.Name, (commands, cancellationToken) => nodes.SendAsync(member, commands, default, cancellationToken));

    /// <summary>Removes the name with which a run has marked its connection, if the member answers in time.</summary>
    internal static async Task TryClearConnectionNameAsync(
        this INodes nodes, Member member, string name, CancellationToken deadline)
    {
        try
        {
            await nodes.ClearConnectionNameAsync(member, name, deadline);
        }
        catch (Exception exception) when (exception.IsRequestFailure() || exception is OperationCanceledException)
        {
            // A connection that doesn't answer is closed, and its name is removed with it.
        }
    }

    /// <summary>Finds the replica with the highest replication offset.</summary>
    public static async Task<Member> FurthestAsync(
        this INodes nodes, IEnumerable<Member> replicas, CancellationToken cancellationToken)
    {
        var offsets = await Task.WhenAll(replicas.Select(async member =>
        {
            var replies = await nodes.ExecuteAsync(
                member, [RespCommand.Create("INFO", "replication")], cancellationToken);
            return (member, Offset: InfoText.Parse(replies[0].Text).Number("slave_repl_offset"));
        }));
        return offsets.OrderByDescending(pair => pair.Offset).First().member;
    }

    /// <summary>
    /// Sends CLUSTER FORGET for these node ids to a member. An unknown id isn't an error: since Redis 7.2, members tell
    /// each other whom to forget.
    /// </summary>
    public static async Task ForgetAsync(
        this INodes nodes, Member member, IEnumerable<NodeId> ids, CancellationToken cancellationToken)
    {
        var commands = ids.Select(id => RespCommand.Create("CLUSTER", "FORGET", id.Value)).ToList();
        var replies = await nodes.SendAsync(member, commands, default, cancellationToken);
        foreach (var reply in replies)
        {
            if (reply.IsError && !reply.Text.Contains("Unknown node", StringComparison.OrdinalIgnoreCase))
                throw new RedisErrorException("CLUSTER FORGET", reply.Text);
        }
    }

    /// <summary>
    /// Copies all libraries of a member to another member that has none. Doesn't use FUNCTION DUMP and RESTORE, because
    /// an older server always refuses the dump of a newer server. Loads all libraries or none: a subset would look like
    /// a different set of functions to the next run.
    /// </summary>
    /// <exception cref="RedisErrorException">A library was refused; the member has none of them.</exception>
    internal static async Task CopyFunctionsAsync(
        this INodes nodes, Member from, Member to, CancellationToken cancellationToken)
    {
        var listed = await nodes.ExecuteAsync(from, [FunctionLibrary.ListCommand], cancellationToken);
        var libraries = FunctionLibrary.Read(listed[0]);
        if (libraries.Count == 0)
            return;
        var commands = libraries.Select(library => RespCommand.OfBinary(["FUNCTION", "LOAD"], library.Code.Bytes));
        var replies = await nodes.ExecuteAsync(to, RespCommand.Transaction(commands), cancellationToken);
        var loads = replies[^1].Items;
        var refused = loads.ToList().FindIndex(load => load.IsError);
        if (refused < 0)
            return;

        var deletes = libraries.Where((_, i) => !loads[i].IsError)
            .Select(library => RespCommand.OfBinary(["FUNCTION", "DELETE"], library.Name.Bytes));
        await nodes.SendAsync(to, [.. deletes], default, cancellationToken);
        throw new RedisErrorException($"FUNCTION LOAD of {libraries[refused].Name.Text}", loads[refused].Text);
    }

    /// <summary>Observes all members at the same time, including those that don't answer.</summary>
    public static Task<ObservedCluster> ObserveAsync(
        this INodes nodes, DesiredCluster desired, CancellationToken cancellationToken) =>
        nodes.ObserveAsync(desired.Members, cancellationToken);

    /// <summary>Returns the members' own views, in order.</summary>
    public static async Task<ObservedCluster> ObserveAsync(
        this INodes nodes, IEnumerable<Member> members, CancellationToken cancellationToken)
    {
        var views = await Task.WhenAll(members.Select(member => nodes.ObserveAsync(member, cancellationToken)));
        return new ObservedCluster([.. views]);
    }

    /// <summary>Returns one member's own view.</summary>
    public static async Task<NodeView> ObserveAsync(
        this INodes nodes, Member member, CancellationToken cancellationToken)
    {
        try
        {
            var replies = await nodes.SendAsync(member, NodeObserver.Commands, default, cancellationToken);
            return NodeObserver.Read(member, replies);
        }
        catch (Exception exception) when (exception.IsRequestFailure())
        {
            return NodeObserver.ToUnreachable(member, exception);
        }
    }
}
