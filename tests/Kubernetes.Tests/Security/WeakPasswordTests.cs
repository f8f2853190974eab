using static Kubernetes.Tests.Harness.TopologyTrial;

namespace Kubernetes.Tests.Security;

/// <summary>The steps of docs/how-to/existing-passwords.md.</summary>
public sealed class WeakPasswordTests
{
    private const string None = "allowWeakPasswords: true\npassword: \"\"";
    private const string Short = "allowWeakPasswords: true\npassword: short";

    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(5);

    [LabFact]
    public async Task Sentinels_WithoutAPassword_NameTheMasterToAClientThatNeverLogsIn()
    {
        const string Connection = $"{Name}/sentinel";
        await using var project = await CliProject.CreateAsync();
        Write("mymaster", None);
        (await project.UpAsync()).Succeeded().Says("RI2396");
        var open = (await project.OutputAsync("connectionStrings", Connection))!;
        Assert.EndsWith(",serviceName=mymaster", open);
        await using var application = await ClientApp.InsideAsync(project, Connection, s_pause);
        await application.GoesOnAsync();

        await ReplaceAsync(project, $"{Name}-0");
        await application.GoesOnAsync();
        Assert.Contains("NOPERM", await AskAsync("CONFIG GET masterauth"));
        Assert.Contains("NOPERM", await AskAsync($"{Sentinel} SENTINEL CONFIG GET sentinel-pass"));
        Assert.Contains("WRONGPASS", await AskAsync("AUTH redisinfra-admin guess"));

        var starts = await project.PodStartsAsync();
        Write("other", None);
        (await project.RunAsync("up", "--yes")).Refused("RI4607 ", "mymaster");
        Write("mymaster", $"{Short}\nsentinelPassword: \"\"");
        (await project.UpAsync()).Succeeded().Says("RI2395", "RI2396");
        Assert.Contains("NOAUTH", await AskAsync("GET key"));
        Assert.Contains("6379", await AskAsync($"{Sentinel} SENTINEL GET-MASTER-ADDR-BY-NAME mymaster"));
        await application.ConnectAsync(Connection);
        await application.GoesOnAsync();
        Assert.Empty((await application.StopAsync()).Lost!);
        Assert.Equal(starts, await project.PodStartsAsync());

        void Write(string master, string password) => project.WriteDeployment(
            Name, $"{LinesOf("sentinel")}\nproxy: none\nmasterName: {master}\n{password}");

        Task<string> AskAsync(string command) => project.ShellAsync($"{Name}-1", $"redis-cli {command}");
    }

    [LabTheory]
    [InlineData("twemproxy", "")]
    [InlineData("twemproxy", "tls: {}")]
    [InlineData("cluster", "replicasPerShard: 0")]
    public async Task Up_ToNoPasswordAndBack_RestartsNoPod(string topology, string more)
    {
        await using var project = await CliProject.CreateAsync();
        var connection = ConnectionOf(topology);
        await UpAsync("");
        var starts = await project.PodStartsAsync();
        await using var application = await ClientApp.InsideAsync(project, connection, s_pause);

        await UpAsync(None);
        var open = (await project.OutputAsync("connectionStrings", connection))!;
        Assert.DoesNotContain("password", open);
        await application.ConnectAsync(connection);
        await application.GoesOnAsync();
        (await project.RunAsync("preview", "--expect-no-changes")).Succeeded();

        await UpAsync(Short);
        await application.ConnectAsync(connection);
        await application.GoesOnAsync();
        Assert.Empty((await application.StopAsync()).Lost!);
        await application.IsRefusedAsync(open);
        Assert.Equal(starts, await project.PodStartsAsync());

        async Task UpAsync(string password)
        {
            project.WriteDeployment(Name, $"{LinesOf(topology)}\n{more}\n{password}");
            (await project.UpAsync()).Succeeded();
        }
    }

    private static string Sentinel => $"-h {Name}-sentinel -p 26379";
}
