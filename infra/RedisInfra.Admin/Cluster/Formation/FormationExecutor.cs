using System.Globalization;
using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Formation;
using RedisInfra.Model.Cluster.Health;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Cluster.Formation;

/// <summary>Carries out single steps. Each may be repeated.</summary>
internal sealed class FormationExecutor(INodes nodes, DesiredCluster desired, FormerOptions options)
{
    private readonly MemberIntroducer _introducer = new(nodes);

    /// <summary>Runs the steps of one phase: members in parallel, the steps of each member in order.</summary>
    public async Task RunPhaseAsync(
        ObservedCluster observed, IEnumerable<FormationStep> steps, Action<FormationStep> done,
        CancellationToken cancellationToken)
    {
        var members = steps.GroupBy(step => step.Target?.Name ?? "");
        await Task.WhenAll(members.Select(async group =>
        {
            foreach (var step in group)
            {
                await RunAsync(observed, step, cancellationToken);
                done(step);
            }
        }));
    }

    private Task RunAsync(ObservedCluster observed, FormationStep step, CancellationToken cancellationToken) =>
        step switch
        {
            FormationStep.SetConfig set => SendAsync(set.Member, cancellationToken,
                "CONFIG", "SET", set.Parameter, set.Value.ToString(CultureInfo.InvariantCulture)),
            FormationStep.SetConfigEpoch set => SendAsync(set.Member, cancellationToken,
                "CLUSTER", "SET-CONFIG-EPOCH", set.Epoch.ToString(CultureInfo.InvariantCulture)),
            FormationStep.Reset reset => ResetAsync(reset.Member, cancellationToken),
            FormationStep.CopyFunctions copy =>
                nodes.CopyFunctionsAsync(copy.From, copy.Member, cancellationToken),
            FormationStep.TakeOver promotion => PromoteAsync(promotion, cancellationToken),
            FormationStep.AddSlots add => AddSlotsAsync(observed, add, cancellationToken),
            FormationStep.Meet meet => _introducer.MeetAsync(observed, meet.Member, meet.Others, cancellationToken),
            FormationStep.AwaitMembership => SettleAsync(FindUnknownMember, cancellationToken),
            FormationStep.Replicate replicate => SendAsync(replicate.Member, cancellationToken,
                "CLUSTER", "REPLICATE", IdOf(observed, replicate.Master).Value),
            FormationStep.Forget forget => nodes.ForgetAsync(forget.Member, forget.Gone, cancellationToken),
            FormationStep.AwaitAgreement => SettleAsync(FindDisagreement, cancellationToken),
            _ => throw new InvalidOperationException($"bug in RedisInfra: {step.GetType().Name} can't be carried out"),
        };

    /// <summary>
    /// CLUSTER RESET fails at a master with keys. After the reset the member's memory is empty, but its files aren't,
    /// so FLUSHALL follows.
    /// </summary>
    private async Task ResetAsync(Member member, CancellationToken cancellationToken)
    {
        await options.CallAgent.AnnounceFlushAsync([member.Name], cancellationToken);
        await SendAsync(member, cancellationToken, "CLUSTER", "RESET", "HARD");
        await SendAsync(member, cancellationToken, "FLUSHALL");
    }

    private async Task SendAsync(Member member, CancellationToken cancellationToken, params string[] words) =>
        await nodes.ExecuteAsync(member, [RespCommand.Create(words)], cancellationToken);

    private async Task PromoteAsync(FormationStep.TakeOver promotion, CancellationToken cancellationToken)
    {
        var replica = await nodes.FurthestAsync(promotion.Heirs, cancellationToken);
        await SendAsync(replica, cancellationToken, "CLUSTER", "FAILOVER", "FORCE");
        await SettleAsync(observed => observed.ViewOf(replica) is { Self.Slots.IsEmpty: false } ? null
            : $"{replica.Name} doesn't take over slots {promotion.Slots}", cancellationToken);
    }

    private async Task AddSlotsAsync(
        ObservedCluster observed, FormationStep.AddSlots add, CancellationToken cancellationToken)
    {
        // ADDSLOTSRANGE exists since Redis 7.
        var hasRanges = observed.ViewOf(add.Member) is { Version: not ['5' or '6', ..] };
        string[] words = hasRanges
            ? ["CLUSTER", "ADDSLOTSRANGE",
                .. add.Slots.Ranges.SelectMany(range => new[] { $"{range.First}", $"{range.Last}" })]
            : ["CLUSTER", "ADDSLOTS", .. add.Slots.Select(slot => $"{slot}")];
        await SendAsync(add.Member, cancellationToken, words);
    }

    private static NodeId IdOf(ObservedCluster observed, Member member) =>
        observed.ViewOf(member)?.Self.Id ?? throw new InvalidOperationException("bug in RedisInfra: no view");

    private async Task SettleAsync(Func<ObservedCluster, string?> findProblem, CancellationToken cancellationToken)
    {
        // Each member's reply lists all other members. Polling a large cluster as often as a small cluster would keep
        // it from settling.
        var pause = options.SettlePoll * Math.Clamp(Math.Pow(desired.Members.Count() / 12.0, 2), 1, 100);
        var wait = new Wait("the members to agree", options.SettleTimeout, pause, nodes.Time);
        while (true)
        {
            var reason = findProblem(await nodes.ObserveAsync(desired, cancellationToken));
            if (reason is null)
                return;
            if (!await wait.TryPauseAsync(cancellationToken))
                throw new TimeoutException(reason);
        }
    }

    private static string? FindUnknownMember(ObservedCluster observed)
    {
        if (observed.Unreachable.FirstOrDefault() is { } unreachable)
            return $"{unreachable.Member.Name} {ClusterHealth.Describe(unreachable.Reason)}";
        foreach (var view in observed.Live)
        {
            var missing = observed.Live.FirstOrDefault(other => !view.Knows(other.Self.Id));
            if (missing is not null)
                return $"{view.Member.Name} doesn't know {missing.Member.Name}";
        }
        return null;
    }

    private static string? FindDisagreement(ObservedCluster observed) =>
        ClusterHealth.Check(observed, allowsEmptyShards: true)
            .FirstOrDefault(finding => finding.Severity == Severity.Error)?.ToString();
}
