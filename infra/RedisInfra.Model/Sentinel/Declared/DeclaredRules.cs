using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Sentinel.Declared;

/// <summary>Checks a declaration for settings that can't work in any state.</summary>
internal static class DeclaredRules
{
    /// <summary>The least number of Sentinels that tolerates a failure.</summary>
    public const int FewestSentinels = 3;

    private const int MinMembers = 2;
    private const int MinQuorum = 2;

    /// <summary>Lists the errors of a declaration.</summary>
    public static ImmutableArray<Diagnostic> Check(DeclaredSet set) =>
        [.. Sentinels(set), .. Quorum(set), .. Members(set), .. Names(set)];

    private static IEnumerable<Diagnostic> Sentinels(DeclaredSet set)
    {
        var count = set.Sentinels.Length;
        if (count >= FewestSentinels && count % 2 == 1)
            yield break;
        var fewer = Math.Max(FewestSentinels, count - 1);
        var cause = count < FewestSentinels
            ? "No majority is left if one fails."
            : $"{count - 1} would tolerate as many failures, and half of them isn't a majority.";
        yield return ArgumentErrors.InvalidValue.At(
            set.Where,
            $"The set has {Amounts.Count(count, "Sentinel")}.",
            cause,
            remedy: $"Declare {fewer} or {fewer + 2}.");
    }

    private static IEnumerable<Diagnostic> Quorum(DeclaredSet set)
    {
        var count = set.Sentinels.Length;
        if (set.Quorum >= MinQuorum && set.Quorum < count)
            yield break;
        yield return ArgumentErrors.InvalidValue.At(
            set.Where,
            $"The quorum is {set.Quorum} of {Amounts.Count(count, "Sentinel")}.",
            cause: QuorumRisk(set.Quorum, count),
            remedy: $"Set it to {Math.Max(MinQuorum, (count / 2) + 1)}, their majority.");
    }

    private static string QuorumRisk(int quorum, int sentinels)
    {
        if (quorum < MinQuorum)
            return "One isolated Sentinel would start a failover of a working master.";
        if (quorum > sentinels)
            return "No failover could ever start.";
        return "No failover could start if a Sentinel fails together with the master.";
    }

    private static IEnumerable<Diagnostic> Members(DeclaredSet set)
    {
        var replicas = set.Members.Length - 1;
        if (set.Members.Length < MinMembers)
        {
            yield return ArgumentErrors.InvalidValue.At(
                set.Where,
                $"The set has {Amounts.Count(set.Members.Length, "server")}, so no replica could replace the master.",
                remedy: "Declare two or more separate servers, or use a single server without Sentinel.");
        }
        if (set.MinReplicas is { } minReplicas && (minReplicas < 0 || minReplicas > Math.Max(replicas, 0)))
        {
            yield return ArgumentErrors.Conflict.At(
                set.Where,
                $"The set has {Amounts.Count(Math.Max(replicas, 0), "replica")}, "
                    + $"and min-replicas-to-write is {minReplicas}.",
                cause: "The master would refuse all writes.",
                remedy: $"Set it to {Math.Max(replicas - 1, 0)}, which tolerates a failure, or declare more members.");
        }
    }

    private static IEnumerable<Diagnostic> Names(DeclaredSet set)
    {
        var instances = set.Members.Concat(set.Sentinels).ToList();
        foreach (var duplicates in instances.GroupBy(instance => instance.Name).Where(group => group.Count() > 1))
        {
            yield return ArgumentErrors.InvalidValue.At(
                set.Where, $"The name {duplicates.Key} is used {duplicates.Count()} times.",
                remedy: "Give each its own name.");
        }
        foreach (var duplicates in instances.GroupBy(instance => instance.Endpoint).Where(group => group.Count() > 1))
        {
            yield return ArgumentErrors.InvalidValue.At(
                set.Where,
                $"{Amounts.List(duplicates.Select(member => member.Name))} have the same address "
                    + $"{duplicates.Key}.",
                remedy: "Give each its own host or port.");
        }
        if (set.MasterName.Length == 0 || set.MasterName.Any(letter => !IsPlain(letter)))
        {
            yield return ArgumentErrors.InvalidValue.At(
                set.Where,
                "The name of the master isn't made of letters, digits, dots, hyphens and underscores.",
                cause: "Sentinel refuses other characters, or reads them as a pattern.",
                remedy: "Give the master another name.");
        }
    }

    private static bool IsPlain(char letter) => char.IsAsciiLetterOrDigit(letter) || letter is '.' or '-' or '_';
}
