using RedisInfra.Contract.Zookeeper;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Zookeeper;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Admin.Zookeeper;

/// <summary>
/// Observes, plans and takes one step at a time until the declared servers vote. It may be stopped at any point and run
/// again: a step is done completely or not at all, and is refused if another client has changed the voters meanwhile.
/// </summary>
public sealed class EnsembleResizer(EnsembleAccess access, string where)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    /// <summary>A leader that has lost its followers notices that after syncLimit, which is 10 seconds.</summary>
    private static readonly TimeSpan s_agreementTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Observes the declared servers and the present voters.</summary>
    public async Task<EnsembleView> LookAsync(
        IReadOnlyList<ZookeeperServer> desired, CancellationToken cancellationToken)
    {
        var roles = await ReadRolesAsync(desired, cancellationToken);
        var serving = desired.Where(server => roles[server.Id] != ZookeeperRole.None).ToList();
        var configurations = await Task.WhenAll(
            serving.Select(server => access.ConfigurationAsync(server, cancellationToken)));
        var newest = configurations.OfType<ZookeeperConfiguration>().MaxBy(configuration => configuration.Version);
        if (newest is null)
            return new EnsembleView(null, roles);
        var others = newest.Servers.Where(server => !roles.ContainsKey(server.Id)).ToList();
        foreach (var (id, role) in await ReadRolesAsync(others, cancellationToken))
            roles[id] = role;
        var reported = serving.Zip(configurations).Where(pair => pair.Second is not null)
            .ToDictionary(pair => pair.First.Id, pair => pair.Second!);
        return new EnsembleView(newest, roles) { Split = ZookeeperPlanner.FindSplit(where, roles, reported) };
    }

    /// <summary>
    /// Makes the declared servers the voters; if <paramref name="joins"/> is false, it only removes votes.
    /// </summary>
    /// <param name="desired">The declared servers.</param>
    /// <param name="joins">Whether servers may also get votes.</param>
    /// <param name="limit">The time limit without progress.</param>
    /// <param name="report">Receives each finished step.</param>
    /// <param name="cancellationToken">Stops the run after a step.</param>
    /// <returns>The finished steps.</returns>
    /// <exception cref="DiagnosticException">The change is refused, or there was no progress in time.</exception>
    public async Task<IReadOnlyList<ZookeeperStep>> RunAsync(
        IReadOnlyList<ZookeeperServer> desired, bool joins, TimeSpan limit, Action<string> report,
        CancellationToken cancellationToken)
    {
        var done = new List<ZookeeperStep>();
        var nextStep = new Wait("the next change of the voters", limit, s_pollInterval, access.Time);
        var waiting = "no server reports the voters";
        while (!nextStep.IsExpired)
        {
            var view = await AwaitAgreementAsync(desired, cancellationToken);
            if (view.Configuration is { } current)
            {
                var plan = ZookeeperPlanner.Plan(where, current, view.Roles, desired);
                if (plan is ZookeeperPlan.Refused refused)
                    throw new DiagnosticException(refused.Findings);
                var next = ZookeeperPlanner.Steps(current, desired).FirstOrDefault();
                if (next is null || (!joins && next is ZookeeperStep.Join))
                    return done;
                if (plan is ZookeeperPlan.Steps)
                {
                    var voter = ChooseVoter(current, view, next);
                    var error = await access.ChangeAsync(voter, next, current.Version, cancellationToken);
                    if (error == ZookeeperError.Ok)
                    {
                        done.Add(next);
                        report(next.ToString());
                        nextStep.Renew();
                        continue;
                    }

                    ThrowIfPermanent(error, next);
                    waiting = $"{next}, and the ensemble answers {error?.ToString() ?? "nothing"}";
                }
                else
                {
                    waiting = ((ZookeeperPlan.NotReady)plan).Reason;
                }
            }

            await nextStep.TryPauseAsync(cancellationToken);
        }

        // Votes are removed before any pod is created or repaired, so that update would stop here again and again.
        var rollBack = joins
            ? ""
            : " If they need an update to start, declare the previous number of servers until all of them are ready.";
        throw new DiagnosticException(ServerErrors.ChangeStopped.At(
            where,
            $"There was no progress for {Amounts.About(limit)}. {StoppedException.Explain(waiting)}",
            cause: "Votes only change while all servers that stay are up.",
            remedy: $"Check these servers, and run up again: it continues.{rollBack}"));
    }

    /// <exception cref="DiagnosticException">The servers keep reporting several leaders or configurations.</exception>
    private async Task<EnsembleView> AwaitAgreementAsync(
        IReadOnlyList<ZookeeperServer> desired, CancellationToken cancellationToken)
    {
        var wait = new Wait("the servers to agree on one leader", s_agreementTimeout, s_pollInterval, access.Time);
        var view = await LookAsync(desired, cancellationToken);
        while (view.Split is { } split)
        {
            if (!await wait.TryPauseAsync(cancellationToken))
                throw new DiagnosticException(split);
            view = await LookAsync(desired, cancellationToken);
        }

        return view;
    }

    private async Task<Dictionary<int, ZookeeperRole>> ReadRolesAsync(
        IReadOnlyList<ZookeeperServer> servers, CancellationToken cancellationToken)
    {
        var roles = await Task.WhenAll(servers.Select(server => access.RoleAsync(server, cancellationToken)));
        return servers.Zip(roles).ToDictionary(pair => pair.First.Id, pair => pair.Second);
    }

    /// <summary>
    /// The voter that gets the request: the leader, unless the step is about the leader. A leader that leaves would
    /// close the connection before it answers.
    /// </summary>
    private static ZookeeperServer ChooseVoter(ZookeeperConfiguration current, EnsembleView view, ZookeeperStep step) =>
        current.Voters
            .Where(server => server.Id != step.Server.Id)
            .MaxBy(server => view.Roles.GetValueOrDefault(server.Id))!;

    private void ThrowIfPermanent(ZookeeperError? error, ZookeeperStep step)
    {
        if (error is not (ZookeeperError.NoAuth or ZookeeperError.AuthFailed or ZookeeperError.ReconfigDisabled))
            return;
        throw new DiagnosticException(ZookeeperErrors.ReconfigRefused.At(
            where, $"The ensemble answers {error} to this step: {step}."));
    }
}

/// <summary>The observed state of an ensemble.</summary>
/// <param name="Configuration">The voters; null if no server reported them.</param>
/// <param name="Roles">The role that each server reports.</param>
public sealed record EnsembleView(
    ZookeeperConfiguration? Configuration, IReadOnlyDictionary<int, ZookeeperRole> Roles)
{
    /// <summary>The finding if there are several leaders or configurations; otherwise null.</summary>
    public Diagnostic? Split { get; init; }
}
