using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Cli.Engine;

/// <summary>How a command of the Pulumi CLI ended.</summary>
/// <param name="Succeeded">Whether its exit code is 0.</param>
/// <param name="Output">Its standard output, if that was read.</param>
/// <param name="Errors">Its standard error, if that was read. It has warnings, too.</param>
internal sealed record PulumiResult(bool Succeeded, string Output, string Errors)
{
    /// <summary>Why it didn't begin, if that is for a reason that has a code of its own.</summary>
    public Diagnostic? Refusal =>
        Succeeded ? null
        : LockHolder.In(Errors) is [var holder, ..] ? new(
            "RI5002", "the stack", "it should be changed", $"{holder} has locked it",
            "Wait until that run has ended. If it no longer exists, run `redisinfra cancel`")
        : Errors.Contains("incorrect passphrase", StringComparison.Ordinal) ? new(
            "RI5005", "the stack", "its secrets are encrypted with a passphrase", "the given one is another",
            $"Set {Passphrase.Variable}, or {Passphrase.FileVariable} to a file that has the right one")
        : null;

    /// <summary>The output of a command that must succeed.</summary>
    /// <exception cref="DiagnosticException">RI5002, RI5005 or RI6023: it failed.</exception>
    public string Required(string command)
    {
        if (Succeeded)
            return Output;

        var output = $"{Output}\n{Errors}".Trim();
        throw new DiagnosticException(
            Refusal ?? CommandLineErrors.PulumiFailed.At($"pulumi {command}", $"The command has failed:\n{output}\n"));
    }
}
