using System.Diagnostics;

namespace Lab.Tests.Reliability;

/// <summary>
/// A test of a new Redis Cluster while two applications write, for docs/explanation/reliability.md.
/// </summary>
public abstract class ClusterTrial : IAsyncLifetime
{
    /// <summary>The writes that a master may have acknowledged and not yet sent to its replica.</summary>
    protected const int NotReplicated = 100;

    /// <summary>Volumes that can be filled and frozen.</summary>
    protected const string Disks = "size: 200Mi, storageClass: lab-disk";

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(5);

    internal CliProject Project { get; private set; } = null!;

    internal LiveCluster Cluster { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Project = await CliProject.CreateAsync();
        Cluster = new LiveCluster(Project);
    }

    public async Task DisposeAsync() => await Project.DisposeAsync();

    /// <summary>The line of the stack file for an image with this version of Redis.</summary>
    protected static string Image(string version) => $"image: docker.io/lab/redis:{version}";

    internal async Task<CliResult> UpAsync(string more = "", string shards = "3", string claims = "size: 100Mi")
    {
        Project.Write(more, shards, claims);
        return (await Project.RunAsync("up", "--yes")).Succeeded();
    }

    /// <summary>Deploys the stack file, and measures writes until the cluster is whole again.</summary>
    protected async Task ThroughAsync(string what, int mayBeLost, Func<Task> happens)
    {
        (await Project.UpAsync()).Succeeded();
        await using var application = await ClientApp.InsideAsync(Project, CliProject.Deployment, s_pause);
        await using var simple = await Workload.StartAsync(Cluster, keys: 200, s_pause);
        await simple.HasAllKeysAsync(Poll.Healing);
        simple.TakeLongest(); // Its first write includes reading the password with kubectl.

        await happens();
        var ended = Stopwatch.GetTimestamp();
        await simple.GoesOnAsync(Poll.Healing);
        await Cluster.IsWholeAsync(Poll.Healing);
        var recovery = Stopwatch.GetElapsedTime(ended);
        await application.GoesOnAsync();
        await simple.GoesOnAsync(Poll.Healing);

        var report = await application.StopAsync();
        string[] lost = [.. report.Lost!, .. await simple.FindLostAsync()];
        Array.ForEach(lost, write => Console.WriteLine($"lost: {write}"));
        Assert.True(lost.Length <= mayBeLost, $"{lost.Length} lost: {string.Join("; ", lost.Take(5))}");
        Console.WriteLine(
            $"cluster, {what}: {lost.Length} of {report.Writes + simple.Acknowledged} writes lost; longest wait "
            + $"{report.SlowestMs / 1000.0:0.0} s and {simple.TakeLongest().TotalSeconds:0.0} s; "
            + $"whole after {recovery.TotalSeconds:0} s");
    }
}
