using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Engine;

/// <summary>How a command of the Pulumi CLI ended.</summary>
/// <param name="Succeeded">Whether its exit code is 0.</param>
/// <param name="Output">Its standard output, if that was read.</param>
/// <param name="Errors">Its standard error, if that was read. It has warnings, too.</param>
internal sealed record PulumiResult(bool Succeeded, string Output, string Errors)
{
    /// <summary>
    /// The diagnostic for a command that failed because the stack is locked, Pulumi has damaged its state, or the
    /// passphrase is wrong; otherwise null.
    /// </summary>
    public Diagnostic? Refusal
    {
        get
        {
            if (Succeeded)
                return null;
            if (LockHolder.In(Errors) is [var holder, ..])
                return StateErrors.StackLocked.At("the stack", $"The stack is locked by {holder}.");
            if (Errors.Contains("snapshot integrity failure; refusing to use it", StringComparison.Ordinal))
                return BrokenIntegrity;
            var hasWrongPassphrase = Errors.Contains("incorrect passphrase", StringComparison.Ordinal);
            return hasWrongPassphrase ? StateErrors.WrongPassphrase.At("the stack") : null;
        }
    }

    private Diagnostic BrokenIntegrity => CommandLineErrors.PulumiFailed.At(
        "the stack", $"Pulumi refuses its own state:\n{Errors.Trim()}\n",
        remedy: "An update that has skipped steps can cause this. Run `pulumi state repair`, which needs Pulumi 3.136 "
            + "or newer. With an older version, run `redisinfra up --disable-integrity-checking` once.");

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
