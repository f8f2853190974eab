using static Lab.Tests.Harness.SmallDeployment;

namespace Lab.Tests.Takeover;

/// <summary>Deployments of one stack take each other over: docs/how-to/take-over.md#change-the-topology.</summary>
public sealed class OwnDeploymentTests : ProjectFixture
{
    private const string Password = "the-password-of-the-clients";
    private const int KeyCount = 5_000;

    private static readonly string s_server = LinesOf("standalone");

    private ManyKeys ThroughProxy => new(Project, new() { Login = new(null, Password) });

    [LabFact]
    public async Task Up_PoolIsRenamed_AndAServerWithTlsChangesItsNamespace_ClientsKeepTheirServices()
    {
        await using var other = await CliProject.CreateAsync();
        var server = $"{s_server}\ntls: {{ plainText: true }}";

        await ReplaceAsync(
            new("pool", Pool(shards: 2), Pool(shards: 3)),
            new("server", server, $"{server}\nnamespace: {other.Namespace}") { NewPlace = other });
    }

    [LabFact]
    [Trait("Category", "Soak")]
    public async Task Up_OtherTopologies_ClientsKeepTheirServices()
    {
        var cluster = $"{LinesOf("cluster")}\nreplicasPerShard: 0";
        var set = $"{LinesOf("sentinel")}\nreplicas: 1";

        await ReplaceAsync(new("cluster", cluster, cluster), new("server", s_server, set), new("set", set, s_server));
    }

    /// <summary>A pool whose shards this machine can read. With the quotes, the project adds no clients.</summary>
    private static string Pool(int shards) => $$"""
        'topology': twemproxy
        networkPolicy: false
        pools: { a: { shards: {{shards}}, {{Small}}, {{Claims}} } }
        """;

    private async Task ReplaceAsync(params Move[] moves)
    {
        var old = moves.Select(move => (move.Name, $"{move.From}\npassword: {Password}")).ToList();
        var successors = moves.Select(move => (move.NewName, move.To));
        Project.WriteDeployments(old);
        foreach (var move in moves)
            Project.Set($"{move.Name}.keepServices", "true");
        (await Project.UpAsync()).Succeeded();
        await using var writers = new Writers(Project);
        foreach (var move in moves)
            await StartUsingAsync(move.Name, writers);
        var digests = await Task.WhenAll(moves.Select(move => DigestAsync(Project, move.Name)));

        Project.WriteDeployments([.. old, .. successors]);
        foreach (var move in moves)
            DeclareTakeover(move);
        (await Project.UpAsync()).Succeeded();
        await writers.GoOnAsync();

        foreach (var move in moves)
        {
            Project.Set(move.Name, null);
            Project.Set($"{move.NewName}.takeover", null);
        }

        (await Project.UpAsync()).Succeeded();

        await writers.LostNothingAsync();
        foreach (var (move, digest) in moves.Zip(digests))
        {
            Assert.Equal(digest, await DigestAsync(move.NewPlace ?? Project, move.NewName));
            Assert.NotNull(await Project.GetAsync("Service", move.Name));
        }
    }

    private static async Task<(long Keys, long Sum, int Libraries)> DigestAsync(CliProject place, string name) =>
        await (await ManyKeys.OfOursAsync(place, name, new())).DigestAsync(CliProject.MemberLabels(name));

    private async Task StartUsingAsync(string name, Writers writers)
    {
        var isPool = name == "pool";
        if (isPool)
            await ThroughProxy.FillAsync(await Project.AddressAsync(name), 22121, KeyCount, isProxy: true);
        else
            await (await ManyKeys.OfOursAsync(Project, name, new())).FillAsync(CliProject.MemberLabels(name), KeyCount);

        var options = isPool ? "22121,proxy=Twemproxy" : "6379";
        await writers.StartAsync($"{name}:{options},password={Password}", isCluster: name == "cluster");
    }

    private void DeclareTakeover(Move move)
    {
        Project.Set($"{move.Name}.keepServices", "true");
        Project.Set($"{move.NewName}.serviceAliases", $"[ {Project.Namespace}/{move.Name} ]");
        Project.Set($"{move.NewName}.takeover", $"""
            deployment: {move.Name}
            namespace: {Project.Namespace}
            maxPause: {Writers.MaxPause}
            """);
        if (move.NewPlace is not null)
            Project.Set($"{move.NewName}.takeover.allowClientChanges", "true");
    }

    /// <summary>An old deployment's name and lines, and the lines of its successor.</summary>
    private sealed record Move(string Name, string From, string To)
    {
        public string NewName => $"new-{Name}";

        /// <summary>The project that provides the successor's namespace; null if the namespace stays.</summary>
        public CliProject? NewPlace { get; init; }
    }
}
