using System.Collections.Immutable;
using RedisInfra.Contract.Pods;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Sentinel.Declared;
using RedisInfra.Redis.Addresses;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Placement.Recovery;

/// <summary>
/// The plan that lets a Sentinel set go on without its lost pods. The agents elect the master themselves. Pure.
/// </summary>
/// <param name="Lost">The members and Sentinels that the survivors leave out of their majorities.</param>
/// <param name="Survivors">The pods of the other members.</param>
public sealed record SetRecovery(string Name, ImmutableArray<DeclaredMember> Lost, ImmutableArray<string> Survivors)
{
    /// <summary>The replicas among which the agents elect; empty if the master has survived.</summary>
    public ImmutableArray<ReplicaFacts> Candidates { get; init; } = [];

    /// <summary>Whether a survivor is a copy. If not, an election would restart the set without its data.</summary>
    public bool HasCopy { get; init; }

    /// <summary>What a person agrees to, for a comparison with a later plan.</summary>
    public string Summary => $"{Name} {HasCopy}: {string.Join(", ", Candidates.Select(replica => replica.Summary))}";

    /// <summary>The plan; null if the set has lost no pod, or has a master that accepts writes.</summary>
    /// <param name="lost">The pods that have no ready node, and the stuck ones.</param>
    /// <param name="stuck">The pods of each <see cref="StuckMaster"/>, which may still answer.</param>
    /// <exception cref="DiagnosticException">A lost pod may run, or another pod can't be asked.</exception>
    public static SetRecovery? Plan(
        ObservedTopology.SentinelSet set, Observation observation, IReadOnlyCollection<string> lost,
        params IReadOnlyCollection<string> stuck)
    {
        var declared = set.Declared;
        var gone = declared.Members.Concat(declared.Sentinels).Where(pod => lost.Contains(pod.Name)).ToList();
        var survivors = observation.Pods.IntersectBy(declared.Pods.Except(lost), pod => pod.Name).ToList();
        if (gone.Count == 0 || survivors.Any(pod => AcceptsWrites(pod.Agent?.Health, pod.IsReady)))
            return null;

        var hasMaster = survivors.Any(pod => pod.ReadInfo()?.Text("role") == "master");
        var replicas = survivors.Where(pod => pod.ReadInfo()?.Text("role") == "slave")
            .Select(pod => ReplicaFacts.From(pod.Name, pod.Agent!.Health!)).ToList();
        List<Diagnostic> refusals =
            [.. CheckAnswers(set, survivors, lost, stuck), .. CheckSentinels(set, lost, hasMaster)];
        if (!hasMaster)
        {
            refusals.AddRange(replicas.Where(replica => replica.HearsMaster)
                .Select(replica => PlacementErrors.StillHeard.At(replica.Pod, "This replica still hears its master.")));

            // The plan couldn't say what is lost, and the agents might elect older data.
            var unread = survivors.Where(pod => pod.Agent is not null && pod.ReadInfo() is not { IsLoading: false });
            refusals.AddRange(unread.Select(pod =>
                PlacementErrors.SurvivorUnchecked.At(pod.Name, "Its server doesn't run, or is loading its data.")));
        }

        if (refusals.Count > 0)
            throw new DiagnosticException(refusals);
        return new(declared.Name, [.. gone], [.. survivors.Select(pod => pod.Name)])
        {
            Candidates = hasMaster ? [] : [.. replicas],
            HasCopy = hasMaster || replicas.Any(replica => replica.IsCopy),
        };
    }

    /// <summary>Whether an agent reports a ready master that accepts writes.</summary>
    public static bool AcceptsWrites(HealthReport? health, bool isReady) =>
        isReady && health is { WriteError: null, ClientError: null }
        && InfoText.Parse(health.Info).Text("role") == "master";

    /// <summary>The name by which agents know a member or a Sentinel.</summary>
    public static string HostOf(DeclaredMember member) =>
        ServerAddress.TryParse(member.Endpoint, out var address) ? address.Host : member.Endpoint;

    private static IEnumerable<Diagnostic> CheckAnswers(
        ObservedTopology.SentinelSet set, List<ObservedPod> survivors, IReadOnlyCollection<string> lost,
        IReadOnlyCollection<string> stuck)
    {
        var members = survivors.Where(pod => pod.Agent is not null).Select(pod => pod.Name);
        var sentinels = set.Views.Sentinels.Where(sentinel => sentinel.Problem is null)
            .Select(sentinel => set.NameOf(sentinel.Endpoint));
        var answering = members.Concat(sentinels)
            .Concat(set.Views.Answering.Select(server => set.NameOf(server.Endpoint)).Intersect(lost)).ToList();
        foreach (var pod in set.Declared.AllPods.Except(stuck))
        {
            if (lost.Contains(pod) && answering.Contains(pod))
                yield return PlacementErrors.StillHeard.At(pod, "The pod answers, although its node isn't ready.");
            else if (!lost.Contains(pod) && !answering.Contains(pod))
                yield return PlacementErrors.SurvivorUnchecked.At(pod);
        }
    }

    private static IEnumerable<Diagnostic> CheckSentinels(
        ObservedTopology.SentinelSet set, IReadOnlyCollection<string> lost, bool hasMaster)
    {
        foreach (var sentinel in set.Views.Watching)
        {
            var heard = sentinel.Replicas.Concat(sentinel.Sentinels).Where(instance => !instance.IsDown)
                .Select(instance => set.NameOf(instance.Endpoint)).Intersect(lost).ToList();
            if (!hasMaster && !sentinel.MasterFlags.Contains("s_down"))
                heard.Insert(0, "the master");
            if (heard.Count > 0)
            {
                yield return PlacementErrors.StillHeard.At(
                    set.NameOf(sentinel.Endpoint), $"This Sentinel still hears {Amounts.List(heard)}.");
            }
        }
    }
}
