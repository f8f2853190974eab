using RedisInfra.Model.Errors;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Health.Rules;

/// <summary>Judges the passwords that come from other people's Secrets, and the commands that were denied.</summary>
internal static class LoginRules
{
    /// <summary>Advice must not suggest these without a warning: they reveal or change the system users.</summary>
    private static readonly string[] s_revealing = ["config", "acl"];

    public static IEnumerable<Finding> Find(HealthContext context) =>
    [
        .. context.Observation.Passwords.SelectMany(CheckSecret),
        .. FindSeveralPasswords(context.WorkingPods),
        .. FindDeniedCommands(context.WorkingPods),
    ];

    private static IEnumerable<Finding> CheckSecret(ObservedPassword password)
    {
        var source = password.Source;
        var subject = $"Secret {source.Secret}";
        if (password.Fault is { } fault)
        {
            // Applications that read an invalid value are locked out. A missing Secret may only be unused by now.
            var level = password.Exists ? HealthLevel.AtRisk : HealthLevel.Ok;
            var finding = fault with { Where = "", Cause = "The password stays as it is." };
            yield return new(level, finding) { Subjects = [subject] };
        }
        else if (!password.IsApplied && source.IsMounted)
        {
            yield return Finding.About(
                subject, HealthLevel.Ok, SecurityErrors.PasswordRotated,
                $"The password of the user {source.User} has changed. The servers accept it within about two minutes, "
                + "and the binding Secrets still have the previous password.");
        }
        else if (!password.IsApplied)
        {
            yield return Finding.About(
                subject, HealthLevel.AtRisk, SecurityErrors.PasswordRotated,
                $"The password of the user {source.User} has changed, and clients that send it are refused.");
        }
    }

    private static IEnumerable<Finding> FindSeveralPasswords(IEnumerable<ObservedPod> pods) =>
        from pod in pods
        from valid in pod.Agent?.Health?.ValidPasswords ?? new Dictionary<string, int>()
        where valid.Value > 1
        group valid.Value by valid.Key into counts
        orderby counts.Key
        select Finding.About(
            $"user {counts.Key}", HealthLevel.Ok, SecurityErrors.SeveralPasswords,
            $"{counts.Max()} passwords are valid.");

    private static IEnumerable<Finding> FindDeniedCommands(IEnumerable<ObservedPod> pods) =>
        from pod in pods
        from denied in pod.Agent?.Health?.DeniedCommands ?? []
        group denied.Command by (denied.User, pod.IsDataServer) into commands
        orderby commands.Key
        select Describe(commands.Key.User, commands.Key.IsDataServer, [.. commands.Distinct().Order()]);

    private static Finding Describe(string user, bool isAtServers, List<string> commands)
    {
        var names = Amounts.List(commands.Select(command => command.Replace('|', ' ').ToUpperInvariant()));
        var rules = string.Join(' ', commands.Select(command => $"+{command}"));
        var (servers, setting) = isAtServers ? ("servers", "users") : ("Sentinels", "sentinelUsers");
        var warning = commands.Exists(command => s_revealing.Contains(command.Split('|')[0]))
            ? " With CONFIG or ACL, a user can read or replace the passwords of the system users."
            : "";
        return Finding.About(
            $"user {user}", HealthLevel.Ok, SecurityErrors.CommandDenied,
            $"The {servers} have denied {names} within the last day.",
            remedy: $"If an application needs that, and you trust it, add {rules} to the user's rules in `{setting}`: "
                + $"see docs/how-to/secure.md#users.{warning}");
    }
}
