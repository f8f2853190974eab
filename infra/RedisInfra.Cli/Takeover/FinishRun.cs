using RedisInfra.Admin.Takeover;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Status;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Leftovers;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Takeover;

/// <summary>All that the end of a takeover changes.</summary>
internal sealed record FinishWork(TakeoverRecord Record, StackUsage Usage, FinishPlan Plan)
{
    public IReadOnlyList<string> Uids => [.. Plan.Deleted.Select(item => item.Uid)];
}

/// <summary>Ends a takeover. After an interruption at any step, a new run does the rest.</summary>
internal sealed class FinishRun(Stack stack, DeployedComponent deployment, DeployedTakeover takeover, KubeClient client)
{
    private readonly ITakeoverSite _site = takeover.SiteIn(client);
    private readonly OldInstallation _old = new(client, takeover);

    /// <summary>Checks and plans, and changes nothing.</summary>
    /// <exception cref="DiagnosticException">The takeover can't be finished now.</exception>
    public async Task<FinishWork> PrepareAsync(CancellationToken cancellationToken)
    {
        // The site remembers this version of the record, and refuses to overwrite a newer version.
        var stored = await new TakeoverRun(_site, takeover.Request, client.Time).ReadRecordAsync(cancellationToken);
        var status = await DeploymentStatus.ReadAsync(deployment, cancellationToken);
        var findings = status.Health.Findings;
        if (FinishReadiness.Check(deployment.Name, stored?.Stage, findings) is [_, ..] refusals)
            throw new DiagnosticException(refusals);

        var record = stored!;
        var usage = await StackUsage.ReadAsync(stack, deployment, takeover, record, client, cancellationToken);
        var plan = await _old.PlanAsync(deployment.Name, record, usage, cancellationToken);
        if (plan.Refusals.Count > 0)
            throw new DiagnosticException(plan.Refusals);
        return new(record, usage, plan);
    }

    public async Task ExecuteAsync(FinishWork work, Action<string> report, CancellationToken cancellationToken)
    {
        // The password comes first: without its Secret, the stack file alone no longer says what it is.
        var editor = new StackFileEditor(stack, deployment.ResourceName);
        if (work.Usage.Password is { } password)
            await editor.SetPasswordAsync(password, cancellationToken);
        if (work.Record.Stage != TakeoverStage.Finished)
            await DeleteAsync(work, report, cancellationToken);
        if (work.Usage.Entry is { HasTakeover: true })
            await editor.RemoveTakeoverAsync(cancellationToken);
    }

    private async Task DeleteAsync(FinishWork work, Action<string> report, CancellationToken cancellationToken)
    {
        var record = work.Record with { Stage = TakeoverStage.Finishing, Leftovers = work.Uids };
        await _site.WriteAsync(record, cancellationToken);
        foreach (var item in work.Plan.Deleted)
        {
            report($"deleting the {item.Id}");
            await _old.DeleteAsync(item, cancellationToken);
        }

        await _site.WriteAsync(record with { Stage = TakeoverStage.Finished, Leftovers = [] }, cancellationToken);
    }
}
