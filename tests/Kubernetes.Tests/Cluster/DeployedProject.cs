namespace Kubernetes.Tests.Cluster;

/// <summary>One deployment, made from nothing by <c>up</c>, for the tests that leave it whole.</summary>
public sealed class DeployedProject : ProjectFixture
{
    private readonly Dictionary<string, string> _config = [];

    internal LiveCluster Cluster { get; private set; } = null!;

    /// <summary>What the first <c>up</c> said.</summary>
    internal CliResult FirstUp { get; private set; } = null!;

    /// <summary>Sets a directive in the stack file. The directives that other tests have set stay.</summary>
    internal void Configure(string directive, string value)
    {
        _config[directive] = value;
        var directives = _config.Select(entry => $"{entry.Key}: \"{entry.Value}\"");
        Project.Write($"config: {{ {string.Join(", ", directives)} }}");
    }

    protected override async Task SetUpAsync()
    {
        Cluster = new LiveCluster(Project);
        FirstUp = await Project.RunAsync("up", "--yes");
    }
}
