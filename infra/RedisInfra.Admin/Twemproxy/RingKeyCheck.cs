using System.Collections.Immutable;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Twemproxy;

/// <summary>
/// Checks that every key of every server is where the new ring places it, and nowhere else. Changes nothing.
/// </summary>
public sealed class RingKeyCheck(INodes nodes, RingChange change)
{
    private const int MaxSamples = 5;

    /// <summary>Checks all servers, including those that are only in the old ring, which should have no keys.</summary>
    /// <exception cref="RedisInfra.Redis.Diagnostics.DiagnosticException">A server doesn't answer or can't be part of a
    /// ring.</exception>
    public async Task<ImmutableArray<RingServerReport>> RunAsync(CancellationToken cancellationToken)
    {
        await RingReader.ReadInfosAsync(nodes, change.Members, cancellationToken);
        return [.. await Task.WhenAll(change.Members.Select(
            (member, index) => CheckServerAsync(member, index, cancellationToken)))];
    }

    private async Task<RingServerReport> CheckServerAsync(Member member, int index, CancellationToken cancellationToken)
    {
        var scan = new KeyScan(nodes.At(member));
        var report = new RingServerReport(member);
        while (!scan.IsDone)
        {
            var keys = await scan.NextAsync(cancellationToken);
            var misplaced = keys.Where(key => change.NewOwner(key.Span) != index).ToList();
            var samples = misplaced.Take(MaxSamples - report.Samples.Length).Select(key => KeyText.Format(key.Span));
            report = report with
            {
                Keys = report.Keys + keys.Count,
                MisplacedKeys = report.MisplacedKeys + misplaced.Count,
                Samples = report.Samples.AddRange(samples),
            };
        }
        return report;
    }
}

/// <summary>The result of checking one server of a ring.</summary>
public sealed record RingServerReport(Member Member)
{
    /// <summary>Number of its keys.</summary>
    public long Keys { get; init; }

    /// <summary>Number of keys that the ring places elsewhere, so that clients don't find them here.</summary>
    public long MisplacedKeys { get; init; }

    /// <summary>Some of the misplaced keys, formatted for messages.</summary>
    public ImmutableArray<string> Samples { get; init; } = [];
}
