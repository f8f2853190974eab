using RedisInfra.Model.Errors;

namespace RedisInfra.Components;

/// <summary>Directives of redis.conf or zoo.cfg that can't be declared.</summary>
/// <param name="Names">Their names, separated by spaces.</param>
/// <param name="Why">The reason, as the words after "because".</param>
/// <param name="Fix">What to do instead.</param>
internal sealed record DirectiveRefusal(string Names, string Why, string Fix = DirectiveRefusal.LeaveOut)
{
    public const string LeaveOut = "Remove the directive.";

    public bool Covers(string name) => Names.Split(' ').Contains(name, StringComparer.OrdinalIgnoreCase);

    public void Report(string argument, string directive, Violations violations) => violations.Add(
        ArgumentErrors.UnsupportedSetting, argument, $"The directive \"{directive}\" isn't allowed, because {Why}.",
        remedy: Fix);
}
