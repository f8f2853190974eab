using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Model.Backups;

/// <summary>What Kubernetes remembers of the CronJob of backups, or of that of their tests.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Created">When it was created.</param>
/// <param name="OverdueAfter">The time without a success after which something is wrong.</param>
/// <param name="LastSuccess">The end of the last Job that succeeded; null if none has.</param>
/// <param name="LastFailure">The start of the last Job that failed; null if none is known.</param>
public sealed record JobHistory(
    string Name, DateTimeOffset Created, TimeSpan OverdueAfter, DateTimeOffset? LastSuccess,
    DateTimeOffset? LastFailure)
{
    /// <summary>What is wrong; null if nothing is. One backup that fails is only a warning.</summary>
    public Diagnostic? Judge(DateTimeOffset now, bool isTest)
    {
        var fix = $"Run redisinfra backup {(isTest ? "verify" : "run")}: it tries now, and says why it fails";
        if (now - (LastSuccess ?? Created) is var age && age > OverdueAfter)
        {
            return new(
                "RI7010", Name, $"it should succeed every {Amounts.About(OverdueAfter / 2)}",
                $"it hasn't for {Amounts.About(age)}", fix);
        }

        return LastFailure > (LastSuccess ?? DateTimeOffset.MinValue)
            ? new(
                "RI7011", Name, $"it ran {Amounts.About(now - LastFailure.Value)} ago", "it has failed", fix,
                isTest ? Severity.Error : Severity.Warning)
            : null;
    }
}
