namespace Kubernetes.Tests.Harness;

/// <summary>
/// A topology as production has it: with TLS, monitoring and, where there are users, an application that isn't the
/// administrator. It loses a pod and changes while the application writes.
/// </summary>
internal static class TopologyTrial
{
    public const string Name = CliProject.Deployment;
    public const string Small = "resources: { cpu: 20m, memory: 128Mi }";
    public const string Claims = "storage: { claims: { size: 100Mi } }";

    /// <summary>The user of docs/how-to/users.md. The connection string has it: default is off.</summary>
    public static string User(string more = "") => $$"""
        defaultUser: false
        users: [ { name: app, rules: "~app:* &app.* +@read +@write +@connection -@dangerous -@scripting{{more}}" } ]
        """;

    /// <summary>The lines of a small deployment.</summary>
    public static string LinesOf(string topology) => $"topology: {topology}\n"
        + (topology == "twemproxy" ? $"pools: {{ a: {{ shards: 2, {Small}, {Claims} }} }}" : $"{Small}\n{Claims}");

    /// <summary>The key of its connection string.</summary>
    public static string ConnectionOf(string topology) => topology == "twemproxy" ? $"{Name}/a" : Name;

    /// <summary>Its first pod with data.</summary>
    public static string PodOf(string topology) =>
        topology switch { "cluster" => $"{Name}-0-0", "twemproxy" => $"{Name}-a-0", _ => $"{Name}-0" };

    public static async Task RunAsync(string topology, string engine = "redis")
    {
        var (connection, pod) = (ConnectionOf(topology), PodOf(topology));
        var first = $"{LinesOf(topology)}\nengine: {engine}\n" + topology switch
        {
            "cluster" => User(" +cluster|nodes +cluster|slots +cluster|shards"),
            "twemproxy" => "",
            _ => User(),
        };
        var then = topology switch
        {
            "cluster" => $"{first}\nshards: 4",
            "sentinel" => $"{first}\nreplicasPerShard: 3",
            "twemproxy" => first.Replace("shards: 2", "shards: 3"),
            _ => first.Replace("128Mi", "160Mi"),
        };
        await using var project = await CliProject.CreateAsync();
        await UpAsync(first);
        await using var application = await ClientApp.InsideAsync(project, connection, TimeSpan.FromMilliseconds(5));
        await application.GoesOnAsync();

        await ReplaceAsync(project, pod);
        await application.GoesOnAsync();
        await UpAsync(then);
        await application.GoesOnAsync();

        Assert.Empty((await application.StopAsync()).Lost!);
        Assert.Matches(@"\nredis_db_keys\{db=""db0""\} [1-9]", await project.MetricsAsync(Name, pod));
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        async Task UpAsync(string lines)
        {
            project.WriteDeployment(Name, $"{lines}\ntls: {{}}\nmonitoring: {{}}");
            (await project.UpAsync()).Succeeded();
        }
    }

    /// <summary>Deletes a pod, and waits until the deployment is healthy again.</summary>
    public static async Task ReplaceAsync(CliProject project, string pod)
    {
        await project.DeletePodsAsync(pod);
        await Poll.UntilAsync(
            async () => (await project.PodsAsync()).Any(live => live.Name == pod && live.Ready), Poll.Healing,
            () => $"a new pod {pod}");
        var status = new CliResult(1, "");
        await Poll.UntilAsync(
            async () => (status = await project.RunAsync("status")).Exit == 0, Poll.Healing, () => status.Output);
    }
}
