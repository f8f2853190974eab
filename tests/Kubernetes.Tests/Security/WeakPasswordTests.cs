namespace Kubernetes.Tests.Security;

/// <summary>The steps of docs/how-to/existing-passwords.md.</summary>
public sealed class WeakPasswordTests : ProjectFixture
{
    private const string Name = CliProject.Deployment;
    private const string NoPassword = "allowWeakPasswords: true\npassword: \"\"";
    private const string ShortPassword = "allowWeakPasswords: true\npassword: short";
    private const string Resources = "resources: { cpu: 20m, memory: 128Mi }";
    private const string Storage = "storage: { claims: { size: 100Mi } }";

    [LabFact]
    public async Task Sentinels_WithoutAPassword_NameTheMasterToAClientThatNeverLogsIn()
    {
        const string Connection = $"{Name}/sentinel";
        const string ToSentinel = $"-h {Name}-sentinel -p 26379";
        Declare(NoPassword);
        (await Project.UpAsync()).Succeeded().Says("RI2395", "The password is empty");
        Assert.EndsWith(",serviceName=mymaster", await Project.OutputAsync("connectionStrings", Connection));
        await using var applications = await Applications.InsideAsync(Project, Connection);
        await applications.GoOnAsync();

        await Project.ReplacePodsAsync($"{Name}-0");
        await Project.WaitUntilHealthyAsync();
        await applications.GoOnAsync();
        Assert.Contains("NOPERM", await AskAsync("CONFIG GET masterauth"));
        Assert.Contains("NOPERM", await AskAsync($"{ToSentinel} SENTINEL CONFIG GET sentinel-pass"));
        Assert.Contains("WRONGPASS", await AskAsync("AUTH redisinfra-admin guess"));

        var starts = await Project.PodStartsAsync();
        Declare($"{ShortPassword}\nsentinelPassword: \"\"");
        (await Project.UpAsync()).Succeeded().Says("RI2395", "The password has only", "The password is empty");
        Assert.Contains("NOAUTH", await AskAsync("GET key"));
        Assert.Contains("6379", await AskAsync($"{ToSentinel} SENTINEL GET-MASTER-ADDR-BY-NAME mymaster"));
        await applications.ReconnectAsync();
        await applications.GoOnAsync();
        await applications.HaveLostNothingAsync();
        Assert.Equal(starts, await Project.PodStartsAsync());

        void Declare(string password) => Project.WriteDeployment(
            Name, $"topology: sentinel\n{Resources}\n{Storage}\nproxy: none\nmasterName: mymaster\n{password}");

        Task<string> AskAsync(string command) => Project.ShellAsync($"{Name}-1", $"redis-cli {command}");
    }

    /// <summary>With TLS, clients of a pool connect to HAProxy instead of twemproxy itself.</summary>
    [LabFact]
    public async Task Up_ToNoPasswordAndBack_RestartsNoPod()
    {
        const string Pool = $"topology: twemproxy\npools: {{ a: {{ shards: 2, {Resources}, {Storage} }} }}";
        string[] connections = ["pool/a", $"{Name}/a", "shards"];
        await UpAsync("");
        var starts = await Project.PodStartsAsync();
        await using var applications = await Applications.InsideAsync(Project, connections);

        await UpAsync(NoPassword);
        var withoutPassword = await Project.ConnectionStringsAsync(connections);
        Assert.All(withoutPassword.Values, connectionString => Assert.DoesNotContain("password", connectionString));
        await applications.ReconnectAsync();
        await applications.GoOnAsync();
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        await UpAsync(ShortPassword);
        await applications.ReconnectAsync();
        await applications.GoOnAsync();
        await applications.HaveLostNothingAsync();
        await Task.WhenAll(connections.Select(key => applications[key].IsRefusedAsync(withoutPassword[key])));
        Assert.Equal(starts, await Project.PodStartsAsync());

        async Task UpAsync(string password)
        {
            Project.WriteDeployments(
                ("pool", $"{Pool}\n{password}"), (Name, $"{Pool}\ntls: {{}}\n{password}"),
                ("shards", $"topology: cluster\nreplicasPerShard: 0\n{Resources}\n{Storage}\n{password}"));
            (await Project.UpAsync()).Succeeded();
        }
    }
}
