using System.Collections.Immutable;
using RedisInfra.Admin.Copying;
using RedisInfra.Admin.Nodes;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Twemproxy.Ring;

namespace RedisInfra.Admin.Twemproxy;

/// <summary>
/// Checks that every key of every server is where the new ring places it, and nowhere else. Changes nothing.
/// </summary>
public sealed class RingVerifier(INodes nodes, RingChange change)
{
    private const int MaxSamples = 5;

    /// <summary>Checks all servers, including those that are only in the old ring, which should have no keys.</summary>
    /// <exception cref="Model.Diagnostics.DiagnosticException">A server doesn't answer or can't be part of a
    /// ring.</exception>
    public async Task<ImmutableArray<RingServerReport>> RunAsync(CancellationToken cancellationToken)
    {
        await RingReader.LookAsync(nodes, change.Members, cancellationToken);
        return [.. await Task.WhenAll(change.Members.Select(
            (member, index) => LookAsync(member, index, cancellationToken)))];
    }

    private async Task<RingServerReport> LookAsync(Member member, int index, CancellationToken cancellationToken)
    {
        var listing = new KeyScan(nodes.At(member));
        var report = new RingServerReport(member);
        while (!listing.IsDone)
        {
            var keys = await listing.NextAsync(cancellationToken);
            var wrong = keys.Select(key => (Key: key, Owner: change.NewOwner(key.Span)))
                .Where(key => key.Owner != index).ToList();
            report = report with { Keys = report.Keys + keys.Count };
            foreach (var owned in wrong.GroupBy(key => key.Owner, key => key.Key))
                report = await AskAsync(report, change.Members[owned.Key], [.. owned], cancellationToken);
        }
        return report;
    }

    /// <summary>Checks which misplaced keys the right server has, too.</summary>
    private async Task<RingServerReport> AskAsync(RingServerReport report, Member owner,
        IReadOnlyList<ReadOnlyMemory<byte>> keys, CancellationToken cancellationToken)
    {
        var replies = await nodes.ExecuteAsync(
            owner, [.. keys.Select(key => RespCommand.OfBinary(["EXISTS"], key))], cancellationToken);
        var samples = keys.Zip(replies).Take(MaxSamples - Math.Min(MaxSamples, report.Samples.Length))
            .Select(pair => new RingWrongKey(RingKeyText.Of(pair.First.Span), owner, pair.Second.Integer > 0));
        return report with
        {
            Wrong = report.Wrong + keys.Count,
            Twice = report.Twice + replies.Count(reply => reply.Integer > 0),
            Samples = report.Samples.AddRange(samples),
        };
    }
}
