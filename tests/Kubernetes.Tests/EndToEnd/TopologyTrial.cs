namespace Kubernetes.Tests.EndToEnd;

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

    /// <param name="lab">The lab.</param>
    /// <param name="first">The lines of the deployment at first.</param>
    /// <param name="then">Its lines after the change.</param>
    /// <param name="pod">The pod to delete, which has data.</param>
    /// <param name="connection">The key of the connection string.</param>
    public static async Task RunAsync(LabCluster lab, string first, string then, string pod, string connection = Name)
    {
        await using var project = await CliProject.CreateAsync(lab);
        await UpAsync(first);
        await using var application = await ClientApp.InsideAsync(project, connection, TimeSpan.FromMilliseconds(5));
        await application.GoesOnAsync();

        await ReplaceAsync(project, pod);
        await application.GoesOnAsync();
        await UpAsync(then);
        await application.GoesOnAsync();

        Assert.Empty((await application.StopAsync()).Lost!);
        Assert.Matches(@"\nredis_db_keys\{db=""db0""\} [1-9]", await project.MetricsAsync(lab, Name, pod));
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
