using System.Collections.Immutable;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Twemproxy;

/// <summary>Checks a ring's servers and counts their keys. Changes nothing.</summary>
public static class RingReader
{
    /// <summary>Counts the keys of all servers of a change.</summary>
    /// <param name="nodes">The servers.</param>
    /// <param name="change">The change.</param>
    /// <param name="cancellationToken">Cancels counting.</param>
    /// <param name="exists">Whether the server with this name exists. By default, all exist.</param>
    /// <exception cref="DiagnosticException">A server doesn't answer or can't be part of a ring.</exception>
    public static async Task<RingLoad> ReadAsync(
        INodes nodes, RingChange change, CancellationToken cancellationToken, Func<string, bool>? exists = null)
    {
        var existing = change.Members.Where(member => exists?.Invoke(member.Name) ?? true).ToImmutableArray();
        var infos = await LookAsync(nodes, existing, cancellationToken);
        var bytes = existing.Zip(infos).ToDictionary(
            one => one.First, one => one.Second.Number("used_memory_dataset"));
        var counts = await Task.WhenAll(change.Members.Select((member, index) => bytes.ContainsKey(member)
            ? CountAsync(nodes, change, member, index, cancellationToken) : Task.FromResult(new ServerCount())));
        var moves = counts.SelectMany((count, from) => count.Moves.Select(move => ((from, move.Key), move.Value)));
        return new RingLoad(
            moves.ToImmutableDictionary(move => move.Item1, move => move.Value),
            [.. counts.Select(count => count.Keys)], [.. counts.Select(count => count.Strays)],
            [.. change.Members.Select(member => bytes.GetValueOrDefault(member))])
        {
            Outsized = [.. (await Task.WhenAll(existing.Zip(infos, OutsizedAsync))).SelectMany(found => found)],
        };

        async Task<IEnumerable<Diagnostic>> OutsizedAsync(Member member, InfoText info) =>
            from key in await OutsizedKeys.FindAsync(nodes, member, info, info.KeyCount, cancellationToken)
            where change.NewOwner(key.Name.Span) != change.OldOwner(key.Name.Span)
            select BigKeySample.ToBigKey(member, key.Name, key.Bytes)
                .Outsized($"server {member.Name}", MemoryBudget.LargestKey(info.Number("maxmemory")));
    }

    /// <summary>Reads INFO from every server; reports all servers that can't be part of a ring.</summary>
    /// <exception cref="DiagnosticException">A server doesn't answer or can't be part of a ring.</exception>
    public static async Task<ImmutableArray<InfoText>> LookAsync(
        INodes nodes, ImmutableArray<Member> members, CancellationToken cancellationToken)
    {
        var found = await Task.WhenAll(members.Select(member => LookAsync(nodes, member, cancellationToken)));
        var problems = found.Select(one => one.Problem).OfType<Diagnostic>().ToList();
        problems.AddRange(Twins(members, [.. found.Select(one => one.Info?.Text("run_id"))]));
        var unreachable = found.Count(server => server.Info is null);
        if (problems.Count > unreachable)
            throw new DiagnosticException(problems);
        if (unreachable > 0)
            throw new UnreachableException(problems);
        return [.. found.Select(one => one.Info!)];
    }

    private static async Task<(InfoText? Info, Diagnostic? Problem)> LookAsync(
        INodes nodes, Member member, CancellationToken cancellationToken)
    {
        var where = $"server {member.Name} at {member.Endpoint}";
        try
        {
            var replies = await nodes.ExecuteAsync(member, [RespCommand.Create("INFO")], cancellationToken);
            var info = InfoText.Parse(replies[0].Text);
            return (info, FindUnsuitable(where, info));
        }
        catch (RedisErrorException exception)
        {
            return (null, ServerErrors.Unreachable.At(where, $"The server answers: {exception.Error.TrimEnd('.')}."));
        }
        catch (RedisConnectionException exception)
        {
            return (null, ServerErrors.Unreachable.At(
                where,
                $"This server is unreachable: {exception.Message.TrimEnd('.')}.",
                remedy: "Start it, or correct its address."));
        }
    }

    private static Diagnostic? FindUnsuitable(string where, InfoText info)
    {
        if (info.Text("role") != "master")
        {
            return TwemproxyErrors.UnsuitableServer.At(
                where,
                $"The role of this server is {info.Text("role")}.",
                cause: "The servers of a ring must accept writes.",
                remedy: "Use the address of its master.");
        }

        if (info.Text("cluster_enabled") != "1")
            return null;
        return TwemproxyErrors.UnsuitableServer.At(
            where,
            "This server is a member of a Redis Cluster.",
            cause: "A cluster distributes keys by itself.",
            remedy: "Use servers with cluster-enabled no.");
    }

    /// <summary>Reports several addresses of the same server.</summary>
    private static IEnumerable<Diagnostic> Twins(ImmutableArray<Member> members, ImmutableArray<string?> ids) =>
        from pair in members.Zip(ids)
        where pair.Second is not null
        group pair.First by pair.Second into same
        where same.Count() > 1
        select ServerErrors.SameServer.At(
            "servers " + string.Join(", ", same.Select(member => member.Endpoint)),
            "These addresses lead to the same server.");

    private static async Task<ServerCount> CountAsync(
        INodes nodes, RingChange change, Member member, int index, CancellationToken cancellationToken)
    {
        var count = new ServerCount();
        await new KeyScan(nodes.At(member)).EachAsync(keys =>
        {
            foreach (var key in keys)
            {
                count.Keys++;
                var owner = change.NewOwner(key.Span);
                if (change.OldOwner(key.Span) != index)
                    count.Strays++;
                else if (owner != index)
                    count.Moves[owner] = count.Moves.GetValueOrDefault(owner) + 1;
            }
        }, cancellationToken);
        return count;
    }

    private sealed class ServerCount
    {
        public Dictionary<int, long> Moves { get; } = [];

        public long Keys { get; set; }

        public long Strays { get; set; }
    }
}
