using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Rules;

/// <summary>A flush is only a note, because many applications flush on purpose.</summary>
internal static class FlushRules
{
    /// <summary>A note for each master that was flushed, and for a replica that knows more than its master.</summary>
    public static IEnumerable<Finding> Find(HealthContext context)
    {
        var pods = context.WorkingPods;
        var members = pods.Select(pod => new MemberFlushes(pod.Name, Shard: 0, pod.Agent?.Flushes)).ToList();
        var masters = pods.Where(pod => pod.ReadInfo()?.Text("role") == "master").Select(pod => pod.Name).ToHashSet();
        var witnesses = RestoreSources.LossesOf(members).Select(WitnessOf).Union(masters).ToHashSet();
        return members.Where(member => member.Flushes is [_, ..] && witnesses.Contains(member.Pod))
            .Select(member => For(context.Declaration, member));

        string WitnessOf(FlushLoss loss)
        {
            var ofMaster = loss.Notes.FirstOrDefault(note => masters.Contains(note.Pod));
            return (ofMaster?.Flush.IsKept() == loss.IsKept ? ofMaster : loss.Best).Pod;
        }
    }

    private static Finding For(Declaration declaration, MemberFlushes member)
    {
        // The pods of a pool begin with the name by which the command knows the pool.
        var name = (declaration.Restores ?? []).Select(RestoreSecret.OwnerOf)
            .MaxBy(owner => member.Pod.StartsWith($"{owner}-", StringComparison.Ordinal) ? owner.Length : 0);

        // Only the command knows the backups. It makes the same choice again, and asks if a backup is newer.
        var advice = RestoreSources.Choose([member], backups: [], new RestoreScope(), flushId: null) switch
        {
            SourceChoice.Open => "If one was an accident, this lists the copies from which you can choose",
            SourceChoice.Chosen chosen when chosen.Sources.All(source => source.Exists) =>
                "If that was an accident, this brings the keys back",
            _ => "If that was an accident, this looks for another copy, such as a backup",
        };
        var flushes = member.Flushes!;
        var text = Amounts.Clauses(flushes.Reverse().Select(Describe), Amounts.MaxNamed);
        var displaced = flushes.Sum(flush => flush.Displaced);
        var givenUp = displaced == 0 ? "" : $" Given up for later flushes: {Amounts.Count(displaced, "AOF")}.";
        var remedy = name is null
            ? "If that was an accident, copy the kept AOF soon: see "
                + Docs.Link("docs/reference/building-blocks.md#undo-a-flush")
            : $"{advice}: redisinfra restore {name} --before-flush";
        return Finding.About(
            member.Pod, HealthLevel.Ok, SharedErrors.Flushed, $"{char.ToUpperInvariant(text[0])}{text[1..]}.{givenUp}",
            remedy: remedy);
    }

    private static string Describe(NotedFlush flush) =>
        flush.IsKept() ? flush.Describe() : $"{flush.Describe()} (no AOF is kept, because {flush.WhyNotKept})";
}
