using RedisInfra.Contract.Pods;
using RedisInfra.Model.Health;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Findings;
using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Model.Tests.Health;

/// <summary>A declaration and an observation that agree, until a test changes one of them.</summary>
internal sealed class TestDeployment
{
    private const string InstanceLabel = "app.kubernetes.io/instance";

    private readonly string _name;
    private readonly List<DeclaredObject> _declared = [];

    /// <summary>A Service and a workload with this name. The pod NAME-N runs on the node node-N.</summary>
    public TestDeployment(
        int replicas = 1, string kind = Kinds.StatefulSet, string container = ServerContainers.Redis,
        string name = "cache")
    {
        _name = name;
        Declare(new DeclaredObject(Kinds.Service, name) { Selector = Labels(name) });
        Declare(new DeclaredObject(kind, name) { Selector = Labels(name), Replicas = replicas });
        for (var ordinal = 0; ordinal < replicas; ordinal++)
            AddPod(Pod(ordinal) with { Container = container });
    }

    public static DateTimeOffset Now { get; } = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    public Observation Seen { get; set; } = new(Now);

    public Declaration Declared => new([.. _declared]);

    public static Dictionary<string, string> Labels(string instance) => new() { [InstanceLabel] = instance };

    public static AgentReply Reply(HealthReport health) => AgentReply.Done with { Health = health };

    public static AgentReply Master(int keys) =>
        Reply(new HealthReport { Info = $"role:master\ndb0:keys={keys},expires=0" });

    /// <summary>A ready server of the workload.</summary>
    public ObservedPod Pod(int ordinal) => new($"{_name}-{ordinal}", $"uid-{ordinal}", Labels(_name))
    {
        Workload = _name,
        Node = $"node-{ordinal}",
        Container = ServerContainers.Redis,
        IsRunning = true,
        IsReady = true,
    };

    /// <summary>Declares an object, which exists as Pulumi has applied it.</summary>
    public void Declare(DeclaredObject declared)
    {
        _declared.Add(declared);
        var found = new ObservedObject(declared.Kind, declared.Name, "uid", [])
        {
            Replicas = declared.Replicas,
            IsAppliedByPulumi = true,
            IsScaledByPulumi = true,
        };
        if (declared.Selector is { } labels)
            found = Selecting(found, labels[InstanceLabel]);
        Seen = Seen with { Objects = Seen.Objects.Add(found) };
    }

    public void AddPod(ObservedPod pod) => Seen = Seen with { Pods = Seen.Pods.Add(pod) };

    public void ChangePod(int ordinal, Func<ObservedPod, ObservedPod> change) =>
        Seen = Seen with { Pods = Seen.Pods.SetItem(ordinal, change(Seen.Pods[ordinal])) };

    /// <summary>Changes the last object of a kind.</summary>
    public void Change(string kind, Func<ObservedObject, ObservedObject> change)
    {
        var found = Seen.Objects.Last(value => value.Kind == kind);
        Seen = Seen with { Objects = Seen.Objects.Replace(found, change(found)) };
    }

    public void Delete(string kind) =>
        Seen = Seen with { Objects = Seen.Objects.RemoveAll(found => found.Kind == kind) };

    public void ScaleByHand(int replicas, string kind = Kinds.StatefulSet) =>
        Change(kind, found => found with { Replicas = replicas, IsScaledByPulumi = false });

    /// <summary>Points the last Service at the pods of another instance.</summary>
    public void PointServiceAt(string instance) => Change(Kinds.Service, found => Selecting(found, instance));

    /// <summary>What a single rule is given if the servers report this topology, and no pod has a fault.</summary>
    public HealthContext ContextWith(ObservedTopology topology) => new(Declared, Seen with { Topologies = [topology] });

    public DeploymentHealth Evaluate() => DeploymentHealth.Evaluate(Declared, Seen);

    /// <summary>Asserts all findings in their order, each as its code, level, action and subjects.</summary>
    public void AssertFindings(params string[] expected) =>
        Assert.Equal(string.Join('\n', expected), string.Join('\n', Evaluate().Findings.Select(Describe)));

    private static string Describe(Finding finding) =>
        $"{finding.Message.Code} {finding.Level} {finding.Action} {string.Join(", ", finding.Subjects)}".TrimEnd();

    private static ObservedObject Selecting(ObservedObject found, string instance) =>
        found with { Selector = [new LabelRequirement(InstanceLabel, "In", [instance])] };
}
