using k8s.Models;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Status;

/// <summary>The state of backups, as their CronJobs report it. The backup storage isn't queried.</summary>
/// <param name="Name">The name of the deployment, or "name-pool".</param>
/// <param name="Target">The backup storage; "" if it isn't known.</param>
/// <param name="LastBackup">Null if none has succeeded.</param>
/// <param name="LastTest">The last test restore that passed; null if none has.</param>
internal sealed record BackupStatus(string Name, string Target, DateTimeOffset? LastBackup, DateTimeOffset? LastTest)
{
    public static async Task<(BackupStatus Status, Diagnostic[] Findings)> ReadAsync(
        DeployedBackups record, CancellationToken cancellationToken)
    {
        try
        {
            await using var client = await record.Pods.ConnectAsync(cancellationToken);
            var backups = await record.GetAsync(client, isTest: false, cancellationToken);
            var tests = await record.GetAsync(client, isTest: true, cancellationToken);
            var jobs = await client.ListAsync<V1Job>(
                null, "app.kubernetes.io/managed-by=redisinfra", cancellationToken);
            var taken = CronJobs.HistoryOf(backups.As<V1CronJob>(), jobs);
            var tested = CronJobs.HistoryOf(tests.As<V1CronJob>(), jobs);
            var now = TimeProvider.System.GetUtcNow();
            var target = BackupJob.From(backups).ReadSettings()?.Place ?? "";
            Diagnostic?[] findings = [taken.Judge(now, isTest: false), tested.Judge(now, isTest: true)];
            return (
                new(record.Name, target, taken.LastSuccess, tested.LastSuccess), [.. findings.OfType<Diagnostic>()]);
        }
        catch (DiagnosticException failure)
        {
            return (new(record.Name, "", null, null), [.. failure.Diagnostics]);
        }
        catch (KubeException failure)
        {
            return (new(record.Name, "", null, null), [record.Unreadable(failure.Message)]);
        }
    }

    public static Table ToTable(IEnumerable<BackupStatus> statuses)
    {
        var table = new Table().Border(TableBorder.Rounded)
            .AddColumns("backups of", "target", "last backup", "last test that passed");
        foreach (var status in statuses)
        {
            table.AddRow(
                Markup.Escape(status.Name), Markup.Escape(status.Target), Ago(status.LastBackup), Ago(status.LastTest));
        }

        return table;
    }

    private static string Ago(DateTimeOffset? time) =>
        time is null ? "none" : $"{Amounts.About(TimeProvider.System.GetUtcNow() - time.Value)} ago";
}
