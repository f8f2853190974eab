using Pulumi;
using Pulumi.Experimental;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// Writes messages for the engine's user. Each has its resource's URN: without it, the engine shows it at the stack.
/// </summary>
internal sealed class EngineLog(IEngine engine)
{
    /// <summary>The message of a preview that can't know what would be done.</summary>
    public const string Unknown = "unknown until deployed: some inputs aren't known yet";

    public Task InfoAsync(Urn urn, string message) => WriteAsync(LogSeverity.Info, urn, message, ephemeral: false);

    public Task WarnAsync(Urn urn, string message) => WriteAsync(LogSeverity.Warning, urn, message, ephemeral: false);

    /// <summary>Reports an effect of a change. The command line lists these, and <c>--fail-on</c> refuses them.
    /// </summary>
    public Task InfoAsync(Urn urn, EffectKind kind, string text) => InfoAsync(urn, $"{new Effect(kind, text)}");

    /// <inheritdoc cref="InfoAsync(Urn,EffectKind,string)"/>
    public Task WarnAsync(Urn urn, EffectKind kind, string text) => WarnAsync(urn, $"{new Effect(kind, text)}");

    /// <summary>Warns of differences between servers and their declaration.</summary>
    public async Task DriftAsync(Urn urn, params IEnumerable<Diagnostic> differences)
    {
        foreach (var difference in Excerpt.Merge(differences))
            await WarnAsync(urn, EffectKind.Drift, $"{difference}");
    }

    /// <summary>Warns that a part of a deployment couldn't be checked. That never counts as healthy.</summary>
    /// <param name="what">The part, worded so that it completes "RedisInfra couldn't check ...".</param>
    /// <param name="remedy">What the user can do, as complete sentences; null for the usual remedy.</param>
    public Task UncheckedAsync(Urn urn, string what, FailureReason why, string? remedy = null)
    {
        var resourceName = urn.ToString().Split("::")[^1];
        var reason = why.Text.Trim().ReplaceLineEndings(" ").TrimEnd('.');
        var text = $"RedisInfra couldn't check {what}: {reason}.";
        var warning = KubernetesErrors.Unchecked.At(resourceName, text, remedy: remedy);
        return WarnAsync(urn, EffectKind.Unknown, why.ToMessage(warning));
    }

    /// <summary>Warns once for all unreachable servers, with the first reason; not at all if there are none.</summary>
    public async Task UncheckedAsync(Urn urn, string what, IEnumerable<(string Name, string Why)> unreachable)
    {
        if (unreachable.ToList() is not [var first, ..] servers)
            return;

        var names = Amounts.List(servers.Select(server => server.Name));
        var hasOneReason = servers.All(server => server.Why == first.Why);
        var reason = hasOneReason ? first.Why : $"for example {first.Name}: {first.Why}";
        await UncheckedAsync(urn, $"{what} of {names}", new FailureReason(reason));
    }

    /// <summary>Shows progress, only live. Nothing waits for it, so that it doesn't slow the work down.</summary>
    public void Progress(Urn urn, string message) => _ = WriteAsync(LogSeverity.Info, urn, message, ephemeral: true);

    /// <summary>Writes a message. One that can't be shown must not fail the operation.</summary>
    private async Task WriteAsync(LogSeverity severity, Urn urn, string message, bool ephemeral)
    {
        try
        {
            await engine.LogAsync(new LogRequest(severity, message, urn, 0, ephemeral));
        }
        catch (Exception exception) when (exception is not OutOfMemoryException)
        {
            await Console.Error.WriteLineAsync($"{severity}: {message} (not shown: {exception.Message})");
        }
    }
}
