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
internal static class RingReader
{
    /// <summary>Counts the keys of all servers of a change.</summary>
    /// <param name="exists">Whether the server with this name exists. By default, all exist.</param>
    /// <param name="maxMemory">The servers' maxmemory when keys move. By default, it is the current one.</param>
    /// <exception cref="DiagnosticException">A server doesn't answer or can't be part of a ring.</exception>
    public static async Task<RingLoad> ReadAsync(
        INodes nodes, RingChange change, CancellationToken cancellationToken, Func<string, bool>? exists = null,
        long? maxMemory = null)
    {
        var existing = change.Members.Where(member => exists?.Invoke(member.Name) ?? true).ToImmutableArray();
        var infos = await ReadInfosAsync(nodes, existing, cancellationToken);
        var bytes = existing.Zip(infos, (member, info) => (member, info.Number("used_memory_dataset"))).ToDictionary();
        var counts = await Task.WhenAll(change.Members.Select(CountIfExistingAsync));
        var moves = ImmutableDictionary.CreateBuilder<(int From, int To), long>();
        foreach (var (from, count) in counts.Index())
        {
            foreach (var (to, keys) in count.Moves)
                moves[(from, to)] = keys;
        }

        var outsized = await Task.WhenAll(existing.Zip(infos, FindOutsizedAsync));
        return new RingLoad(
            moves.ToImmutable(),
            Keys: [.. counts.Select(count => count.Keys)],
            Bytes: [.. change.Members.Select(member => bytes.GetValueOrDefault(member))])
        {
            OversizedKeyRefusals = [.. outsized.SelectMany(findings => findings)],
            Misplaced = [.. counts.Select(count => count.Misplaced)],
            Strays = [.. counts.Select(count => count.Strays)],
        };

        Task<ServerCount> CountIfExistingAsync(Member member, int index) => bytes.ContainsKey(member)
            ? CountAsync(nodes, change, member, index, cancellationToken)
            : Task.FromResult(new ServerCount());

        async Task<IEnumerable<Diagnostic>> FindOutsizedAsync(Member member, InfoText info)
        {
            var keys = await OutsizedKeys.FindAsync(nodes, member, info, info.KeyCount, cancellationToken);
            var limit = MemoryBudget.LargestKey(maxMemory ?? info.Number("maxmemory"));
            return keys.Where(key => key.Bytes > limit)
                .Where(key => change.NewOwner(key.Name.Span) != change.OldOwner(key.Name.Span))
                .Select(key => BigKeySample.ToBigKey(member, key.Name, key.Bytes))
                .Select(key => key.Outsized($"server {member.Name}", limit));
        }
    }

    /// <summary>Reads INFO from every server; reports all servers that can't be part of a ring.</summary>
    /// <exception cref="DiagnosticException">A server doesn't answer or can't be part of a ring.</exception>
    public static async Task<ImmutableArray<InfoText>> ReadInfosAsync(
        INodes nodes, ImmutableArray<Member> members, CancellationToken cancellationToken)
    {
        var answers = await Task.WhenAll(members.Select(member => ReadInfoAsync(nodes, member, cancellationToken)));
        var problems = answers.Select(answer => answer.Problem).OfType<Diagnostic>().ToList();
        problems.AddRange(FindDuplicates(members, [.. answers.Select(answer => answer.Info?.Text("run_id"))]));
        var unreachable = answers.Count(server => server.Info is null);
        if (problems.Count > unreachable)
            throw new DiagnosticException(problems);
        if (unreachable > 0)
            throw new UnreachableException(problems);
        return [.. answers.Select(answer => answer.Info!)];
    }

    private static async Task<(InfoText? Info, Diagnostic? Problem)> ReadInfoAsync(
        INodes nodes, Member member, CancellationToken cancellationToken)
    {
        var where = $"server {member.Name} at {member.Endpoint}";
        try
        {
            var replies =
                await nodes.ExecuteAsync(member, [RespCommand.Create("INFO", "everything")], cancellationToken);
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
    private static IEnumerable<Diagnostic> FindDuplicates(
        ImmutableArray<Member> members, ImmutableArray<string?> runIds)
    {
        var processes = members.Zip(runIds, (member, runId) => (member.Endpoint, RunId: runId))
            .Where(server => server.RunId is not null)
            .GroupBy(server => server.RunId, server => server.Endpoint);
        return processes.Where(endpoints => endpoints.Count() > 1).Select(endpoints => ServerErrors.SameServer.At(
            $"servers {Amounts.List(endpoints)}", "These addresses lead to the same server."));
    }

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
                var isMisplaced = change.OldOwner(key.Span) != index;
                if (isMisplaced)
                    count.Misplaced = Add(count.Misplaced, key.Span);
                if (owner == index)
                    continue;
                if (isMisplaced)
                    count.Strays = Add(count.Strays, key.Span);
                else
                    count.Moves[owner] = count.Moves.GetValueOrDefault(owner) + 1;
            }
        }, cancellationToken);
        return count;
    }

    private static MisplacedKeySample Add(MisplacedKeySample keys, ReadOnlySpan<byte> key)
    {
        var needsExample = keys.Examples.Length < MisplacedKeySample.MaxExamples;
        return new(keys.Count + 1, needsExample ? keys.Examples.Add(KeyText.Format(key)) : keys.Examples);
    }

    private sealed class ServerCount
    {
        public Dictionary<int, long> Moves { get; } = [];

        public long Keys { get; set; }

        public MisplacedKeySample Misplaced { get; set; } = MisplacedKeySample.None;

        public MisplacedKeySample Strays { get; set; } = MisplacedKeySample.None;
    }
}
