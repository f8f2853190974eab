using RedisInfra.Cli.Common;

namespace Lab.Tests.Twemproxy;

/// <summary>The example building-blocks: an NfsVolume, a RedisStatefulSet on it, and a TwemproxyDeployment.</summary>
public sealed class BuildingBlocksJourney(Journey.State state) : Journey(state)
{
    private const int Keys = 400;

    private ProxyClient Client => Owned<ProxyClient>();

    [Step]
    public async Task Server_IsDeleted_KeepsItsKeys()
    {
        await Project.ReplacePodsAsync("sessions-redis-1");

        await Client.HasAllAsync("key", Keys);
        (await Project.WaitUntilHealthyAsync()).Says("independent servers", "sessions-redis-3");
    }

    [Step]
    public async Task Up_NothingHasChanged_ChangesNothing() =>
        (await Project.RunAsync("preview", "--expect-no-changes")).Succeeded();

    [Step]
    public async Task Up_FewerServers_IsRefusedWithoutConsent()
    {
        WriteStack(shards: 3);
        var refusal = await Project.UpAsync();
        WriteStack(shards: 4);

        refusal.Failed("RI3461", "sessions-redis-3 has ", "change-");
        await Client.HasAllAsync("key", Keys);
    }

    [Step]
    public async Task Up_AnotherExport_IsRefusedBeforeAnythingIsReplaced()
    {
        var objects = await Project.ObjectsAsync();

        WriteStack(shards: 4, folder: "/other");
        var refusal = await Project.UpAsync();
        WriteStack(shards: 4);

        refusal.Failed("RI4607", "declare another NfsVolume");
        Assert.Equal(objects, await Project.ObjectsAsync());
        (await Project.UpAsync()).Succeeded();
    }

    [Step]
    public async Task Destroy_Always_KeepsTheFiles()
    {
        (await Project.RunAsync("destroy", "--yes")).Succeeded();

        Assert.Empty(await Project.NfsVolumesAsync());
        Assert.Equal(4, Directory.GetFiles(Project.NfsFolder, "*.manifest", SearchOption.AllDirectories).Length);
    }

    protected override async Task DeployAsync()
    {
        Directory.CreateDirectory(Project.NfsFolder).UnixFileMode = (UnixFileMode)0b111_111_111;
        var examples = Path.Combine(Repository.Root, "examples");
        // The test's client runs outside of Kubernetes, so the proxies must admit it.
        const string Ring = "Ring =";
        const string Clients = """Clients = { new() { Cidr = "10.250.0.0/24" } }""";
        foreach (var file in (string[])["Program.cs", "building-blocks.csproj"])
        {
            var text = await File.ReadAllTextAsync(Path.Combine(examples, "building-blocks", file));
            await File.WriteAllTextAsync(Path.Combine(Project.Folder, file), text.Replace(Ring, $"{Clients}, {Ring}"));
        }

        await File.WriteAllTextAsync(
            Path.Combine(Project.Folder, "Directory.Build.targets"),
            $"""<Project><Import Project="{examples}/Directory.Build.targets" /></Project>""");
        WriteStack(shards: 4);

        (await Project.RunAsync("up", "--yes")).Succeeded().Says($"sessions.{Project.Namespace}.svc:22121");
        (await Project.RunAsync("status")).Succeeded();
        await Project.Own(await Project.ConnectAsync("sessions", 22121)).WriteAsync("key", Keys, Poll.Healing);
    }

    /// <summary>Keeps the salt of the passphrase, which Pulumi has written to the file.</summary>
    private void WriteStack(int shards, string folder = "")
    {
        var salt = File.ReadLines(Project.StackFile).FirstOrDefault(line => line.StartsWith("encryptionsalt"));
        File.WriteAllText(Project.StackFile, $"""
            {salt}
            config:
              kubernetes:context: {Lab.Context}
              kubernetes:namespace: {Project.Namespace}
              redis-infra:nfsServer: 10.250.0.2
              redis-infra:nfsPath: /export/{Project.Namespace}{folder}
              redis-infra:proxyImage: {Lab.TwemproxyImage}
              redis-infra:shards: "{shards}"
            """);
    }
}
