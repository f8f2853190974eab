namespace Kubernetes.Tests.Harness;

/// <summary>How the command line ended.</summary>
internal sealed record CliResult(int Exit, string Output)
{
    /// <summary>The code with which a refused change can be allowed.</summary>
    public string Consent => Output.Split(' ').First(word => word.StartsWith("change-", StringComparison.Ordinal));

    /// <summary>Errors come first, because the runner shows only the beginning of a failure while it runs.</summary>
    private string Report
    {
        get
        {
            var errors = Output.Split('\n').Where(line => line.TrimStart().StartsWith("error: "));
            return string.Join('\n', [$"exit code {Exit}:", .. errors, Output]);
        }
    }

    public CliResult Succeeded()
    {
        Assert.True(Exit == 0, Report);
        return this;
    }

    public CliResult Failed(params string[] says)
    {
        Assert.True(Exit != 0, Report);
        return Says(says);
    }

    /// <summary>What was asked for can't be; nothing was touched.</summary>
    public CliResult Refused(params string[] says)
    {
        Assert.True(Exit == 2, Report);
        return Says(says);
    }

    public CliResult Says(params string[] texts)
    {
        Assert.All(texts, text => Assert.True(Output.Contains(text), $"no \"{text}\" after {Report}"));
        return this;
    }
}
