namespace Lab.Tests.Harness;

/// <summary>How the command line ended.</summary>
internal sealed record CliResult(int Exit, string Output)
{
    /// <summary>The code with which a refused change can be allowed.</summary>
    public string Consent => Output.Split(' ').First(word => word.StartsWith("change-", StringComparison.Ordinal));

    /// <summary>The ids of the flushes that a restore has listed, the oldest first.</summary>
    public string[] Flushes =>
        [.. Output.Split('\n').Select(line => line.Split(' ')).Where(words => words[0] == "Flush").Select(w => w[1])];

    /// <summary>Whether status is ok, or only at risk with these codes.</summary>
    public bool HasNoProblemExcept(params string[] risks) => Exit is 0 or 3 && Output.Split('\n')
        .Where(line => line.TrimEnd().EndsWith("(at risk)", StringComparison.Ordinal))
        .All(line => risks.Any(code => line.StartsWith(code, StringComparison.Ordinal)));

    public CliResult Succeeded()
    {
        Require(Exit == 0, "the command failed");
        return this;
    }

    public CliResult Failed(params string[] says)
    {
        Require(Exit != 0, "the command succeeded");
        return Says(says);
    }

    /// <summary>What was asked for can't be; nothing was touched.</summary>
    public CliResult Refused(params string[] says)
    {
        Require(Exit == 2, "the command wasn't refused");
        return Says(says);
    }

    /// <summary>The exit code of status is its level: 1 is failing, 3 is at risk, and 4 is unknown.</summary>
    public CliResult ExitedWith(int exit, params string[] says)
    {
        Require(Exit == exit, $"the exit code isn't {exit}");
        return Says(says);
    }

    public CliResult Says(params string[] texts)
    {
        foreach (var text in texts)
            Require(Output.Contains(text), $"the output lacks \"{text}\"");
        return this;
    }

    private void Require(bool condition, string problem)
    {
        if (condition)
            return;

        // Errors come first, because the runner shows only the beginning of a failure while it runs.
        // Pulumi lists the reasons below "error: 1 error occurred:", each after an asterisk.
        var errors = Output.Split('\n').Select(line => line.TrimStart())
            .Where(line => line.StartsWith("error: ") || line.StartsWith("* "));
        Assert.Fail(string.Join('\n', [$"{problem}; exit code {Exit}:", .. errors, Output]));
    }
}
