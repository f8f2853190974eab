using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Options;

/// <summary>Collects the errors in a command line, to report all of them at once.</summary>
internal sealed class Findings
{
    private readonly List<Diagnostic> _errors = [];

    /// <summary>An option is missing, has an invalid value, or doesn't fit another option.</summary>
    public void Invalid(string option, string text, string remedy) =>
        _errors.Add(CommandLineErrors.InvalidOption.At(option, text, remedy: remedy));

    /// <exception cref="DiagnosticException">Something was found.</exception>
    public void ThrowIfAny()
    {
        if (_errors.Count > 0)
            throw new DiagnosticException(_errors);
    }
}
