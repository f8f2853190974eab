using RedisInfra.Components.Tests.Harness;
using RedisInfra.Components.Tests.Standalone;
using RedisInfra.Components.Tests.Twemproxy;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Health;

namespace RedisInfra.Components.Tests.Health;

/// <summary>
/// Every tamper of every object, against the real reader and the real evaluation. The objects come from what the
/// components register, so a new object is covered by itself.
/// </summary>
[Trait("Category", "Default")]
public sealed class TamperTests
{
    private static readonly AgentReply s_masterWithKeys =
        AgentReply.Done with { Health = new HealthReport { Info = "role:master\ndb0:keys=5,expires=0" } };

    public static TheoryData<string> Names =>
    [
        "cluster default", "cluster everything", "sentinel default", "sentinel everything", "standalone default",
        "standalone everything", "standalone scenario", "standalone monitored", "standalone backups",
        "twemproxy default", "twemproxy everything", "twemproxy monitored", "zookeeper default", "zookeeper everything",
    ];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Evaluate_Untouched_HasEveryResourceAndIsOk(string variant)
    {
        var deployed = await DeployAsync(variant);

        var observation = await ObserveAsync(deployed.Api, deployed.Declared);

        Assert.Empty(deployed.Registered.Except(deployed.Declared.Objects.Select(declared => $"{declared}")));
        foreach (var declaration in new[] { deployed.Declared, deployed.DeclaredWithState })
        {
            var health = DeploymentHealth.Evaluate(declaration, observation);
            Assert.True(health.Level == HealthLevel.Ok, string.Join('\n', health.Findings));
            Assert.All(health.Findings, note => Assert.Equal(UpAction.Warn, note.Action));
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Evaluate_AnyTamper_NamesTheObjectAndUpActs(string variant)
    {
        var deployed = await DeployAsync(variant);
        var targets = deployed.Api.All.Where(value => value.Kind() is not (Kinds.Pod or Kinds.Node))
            .Where(value => value.Kind() != Kinds.EndpointSlice);

        List<string> misses = [];
        foreach (var target in targets)
        {
            foreach (var tamper in Tampers.For(target.Kind()))
                misses.AddRange(await FindMissesAsync(deployed, tamper, target.Kind(), target.Name()));
        }

        Assert.True(misses.Count == 0, string.Join('\n', misses));
    }

    /// <summary>A StatefulSet that up creates again adopts the orphans, and then deletes the surplus one.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    public async Task Refusals_SurplusServerWithOrWithoutItsWorkload_AskForConsent(string variant)
    {
        var deployed = await DeployAsync(variant);
        var declaration = deployed.Declared;
        var servers = new HashSet<string>();
        foreach (var workload in declaration.Workloads)
        {
            var api = deployed.Api.Later();
            foreach (var tamper in new[] { Tamper.ScaleUp, Tamper.DeleteWithOrphans })
            {
                api.Apply(tamper, workload.Kind, workload.Name);
                var observation = await ObserveAsync(api, declaration);
                var health = DeploymentHealth.Evaluate(declaration, observation);

                var surplus = observation.Pods.Single(pod => deployed.Api.Find(Kinds.Pod, pod.Name) is null);
                var isLoss = health.Losses(declaration).Any(loss => loss.LossUids.Contains(surplus.Uid));
                var report = $"{tamper} {workload}:\n{string.Join('\n', health.Findings)}";
                Assert.True(isLoss == surplus.IsDataServer, report);
                Assert.Equal(isLoss, health.Refusals(declaration, allowDataLoss: "").Any());
                if (isLoss)
                    servers.Add(surplus.Name);
            }
        }

        Assert.NotEmpty(servers);
    }

    private static async Task<List<string>> FindMissesAsync(
        DeployedVariant deployed, Tamper tamper, string kind, string name)
    {
        var api = deployed.Api.Later();
        api.Apply(tamper, kind, name);
        var observation = await ObserveAsync(api, deployed.Declared);
        var culprit = tamper == Tamper.Duplicate ? Tampers.NameOfCopy(name) : name;
        HashSet<string> subjects = [$"{kind} {culprit}", .. api.PodsOf(kind, culprit)];

        List<string> misses = [];
        foreach (var hasState in new[] { false, true })
        {
            var hasManifest = hasState && deployed.Registered.Contains($"{kind} {name}");
            if (Tampers.WhyNoFinding(tamper, kind, hasManifest) is not null)
                continue;

            var declaration = hasState ? deployed.DeclaredWithState : deployed.Declared;
            var findings = DeploymentHealth.Evaluate(declaration, observation).Findings;
            var isFound = findings
                .Where(finding => finding.Level != HealthLevel.Ok && finding.Action != UpAction.Warn)
                .Any(finding => subjects.Overlaps(finding.Subjects) || subjects.Contains(finding.Message.Where));
            if (!isFound)
                misses.Add($"{tamper} {kind} {name}, with the state: {hasState}: {string.Join(' ', findings)}");
        }

        return misses;
    }

    /// <summary>Every Redis server is a master with keys, which is the worst case for a removal.</summary>
    private static async Task<Observation> ObserveAsync(TamperedNamespace api, Declaration declaration)
    {
        var reader = new ObjectReader(api.Cluster.Open(api.Namespace), api.Namespace, TimeProvider.System);
        var observation = await reader.ReadAsync(declaration, CancellationToken.None);
        var pods = observation.Pods.Select(
            pod => pod.Container == ServerContainers.Redis ? pod with { Agent = s_masterWithKeys } : pod);
        return observation with { Pods = [.. pods] };
    }

    internal static async Task<DeployedVariant> DeployAsync(string topologyAndVariant)
    {
        var words = topologyAndVariant.Split(' ');
        var variant = words[1];
        var run = words[0] switch
        {
            "cluster" => ClusterRun.OfAsync(Cluster.Variants.Args(variant)),
            "sentinel" => ClusterRun.OfAsync(() => _ = new RedisSentinel("cache", Sentinel.Variants.Args(variant))),
            "twemproxy" => ProxyRun.OfAsync(Twemproxy.Variants.Args(variant)),
            "zookeeper" => Zookeeper.Variants.RunAsync(Zookeeper.Variants.Args(variant)),
            _ when variant == "backups" =>
                ServerRun.OfAsync(new RedisStandaloneArgs { Backups = Backups.ArgsTests.Usual() }),
            _ => ServerRun.OfAsync(Standalone.Variants.Args(variant)),
        };
        return new DeployedVariant(await run);
    }
}
