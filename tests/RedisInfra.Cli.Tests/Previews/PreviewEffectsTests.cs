using System.Text.Json.Nodes;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;

namespace RedisInfra.Cli.Tests.Previews;

public sealed class PreviewEffectsTests
{
    private const string Orders = "redisinfra:index:RedisCluster", StatefulSet = "kubernetes:apps/v1:StatefulSet";
    private readonly PreviewBuilder _preview = new(Orders, "orders");

    [Fact]
    public void In_NewOrUnchanged_Nothing()
    {
        _preview.AddChild("create", StatefulSet, "orders-0", Set(2, "a"));
        _preview.AddChild("same", StatefulSet, "orders-1", Set(2, "a"));
        var topology = _preview.AddChild("create", "redisinfra:index:Topology", "orders-topology");
        _preview.Say(topology, EffectKind.Data, "forms a cluster");

        Assert.Empty(PreviewEffects.In(_preview.Build()));
        Assert.Equal("Effects: no data moves, and no pod restarts.\n", new PreviewReport().ToText());
    }

    [Fact]
    public void In_RestoreIntoANewDeployment_IsShown()
    {
        var check = _preview.AddChild("create", "redisinfra:index:DataImportCheck", "orders-restore-check");
        _preview.Say(check, EffectKind.Data, "restores a backup");

        Assert.EndsWith("restores a backup", Assert.Single(Lines()));
    }

    [Fact]
    public void In_OtherImageAndMoreShards_SaysWhichPodsRestartAndWhatMoves()
    {
        _preview.AddChild("update", StatefulSet, "orders-0", Set(2, "a"), Set(2, "b"));
        _preview.AddChild("update", StatefulSet, "orders-1", Set(2, "a"), Set(2, "b"));
        var topology = _preview.AddChild("update", "redisinfra:index:Topology", "orders-topology");
        _preview.Say(topology, EffectKind.Data, "4,096 slots move\nso:");

        Assert.Equal(
            ["data: orders: 4,096 slots move", "restart: orders: 4 pods restart, because of image"], Lines());
    }

    [Theory]
    [InlineData("node", "restart: orders: 2 pods restart, because of image")]
    [InlineData("proxy", "restart: orders: 2 proxy pods restart, because of image")]
    [InlineData("sentinel", "restart: orders: 2 Sentinel pods restart, because of image")]
    [InlineData("exporter", null)]
    public void In_PodsWithoutData_AreNamed_AndAnExporterIsNoEffect(string role, string? expected)
    {
        AddNewImage(role);

        Assert.Equal(expected, Lines().SingleOrDefault());
    }

    [Fact]
    public void In_PodsOfSeveralRoles_CountsEachRole()
    {
        AddNewImage("node");
        AddNewImage("sentinel");
        AddNewImage("proxy");

        Assert.Equal(
            ["restart: orders: 6 pods restart (2 server pods, 2 Sentinel pods, 2 proxy pods), because of image"],
            Lines());
    }

    [Fact]
    public void In_ManyChecksFailForOneReason_SaysItOnce()
    {
        foreach (var (name, why) in new[] { ("ips", "see RI4005"), ("drain", "see RI4005"), ("access", "it is busy") })
        {
            var text = $"RI4690 orders-{name}: RedisInfra couldn't check the {name}: {why}.";
            var drain = _preview.AddChild("update", "redisinfra:index:Drain", $"orders-{name}");
            _preview.Say(drain, EffectKind.Unknown, text);
        }

        Assert.Equal(
            [
                "unknown: orders: RI4690 orders-ips: RedisInfra couldn't check the ips: see RI4005. (1 more like this)",
                "unknown: orders: RI4690 orders-access: RedisInfra couldn't check the access: it is busy.",
            ],
            Lines());
    }

    [Fact]
    public void In_OtherCpuOfTheAgent_SaysWhoseItIs()
    {
        _preview.AddChild("update", StatefulSet, "orders-0", Requesting("20m"), Requesting("10m"));

        Assert.Equal(["restart: orders: 2 pods restart, because of the agent's cpu"], Lines());

        static string Requesting(string cpu) => $$"""
            { "spec": { "replicas": 2, "template": { "spec": {
              "initContainers": [{ "name": "agent", "resources": { "requests": { "cpu": "{{cpu}}" } } }] } } } }
            """;
    }

    [Fact]
    public void In_OtherValueOfAVariable_NamesTheEnvironment()
    {
        _preview.AddChild("update", StatefulSet, "orders-0", WithHeap("256"), WithHeap("320"));

        Assert.Equal(["restart: orders: 2 pods restart, because of env"], Lines());

        static string WithHeap(string size) => $$"""
            { "spec": { "replicas": 2, "template": { "spec": {
              "containers": [{ "env": [{ "name": "HEAP_MB", "value": "{{size}}" }] }] } } } }
            """;
    }

    [Theory]
    [InlineData("agent", "a new agent")]
    [InlineData("config", "configuration")]
    public void In_OtherSecretWithFiles_NamesTheReason(string volume, string reason)
    {
        _preview.AddChild("update", StatefulSet, "orders-0", Mounting("a"), Mounting("b"));

        Assert.Equal([$"restart: orders: 2 pods restart, because of {reason}"], Lines());

        string Mounting(string secret) => $$"""
            { "spec": { "replicas": 2, "template": { "spec": {
              "volumes": [{ "name": "{{volume}}", "secret": { "secretName": "{{secret}}" } }] } } } }
            """;
    }

    [Fact]
    public void In_OrderOfRestarts_IsPartOfTheEffect()
    {
        const string Order = "restart order: orders-0-1, orders-0-0 (master)";
        var rollout = _preview.AddChild("update", "redisinfra:index:Rollout", "orders-rollout");
        _preview.Say(rollout, EffectKind.Restart, Order);
        Assert.Equal([$"restart: orders: {Order}"], Lines());

        _preview.AddChild("update", StatefulSet, "orders-0", Set(2, "a"), Set(2, "b"));
        Assert.Equal(
            ["restart: orders: 2 pods restart, because of image; restart order: orders-0-1, orders-0-0 (master)"],
            Lines());
    }

    /// <summary>The official engine reports up to three steps for it.</summary>
    [Fact]
    public void In_Replaced_SaysWhyOnce()
    {
        foreach (var op in new[] { "create-replacement", "replace", "delete-replaced" })
            AddReplacement(op, "kubernetes:core/v1:Service", "orders", "spec.clusterIP");
        AddReplacement("replace", "kubernetes:core/v1:ConfigMap", "orders-settings", "data");
        AddReplacement("replace", "kubernetes:core/v1:Secret", "orders-users", "stringData.app");
        AddReplacement("replace", StatefulSet, "orders-0", "spec.volumeClaimTemplates[0].spec");

        Assert.Equal(
            ["replace: orders: Service orders is deleted and created again, because of spec.clusterIP"], Lines());
    }

    [Theory]
    [InlineData("volume", "retain", "data: orders: it is removed; its volumes are kept")]
    [InlineData("volume", "delete", "data-loss: orders: it is removed, and its PVCs are deleted")]
    [InlineData("replicas", "retain",
        "data-loss: orders: it is removed with all its keys, because they are only in its pods")]
    public void In_Removed_SaysWhatBecomesOfItsData(string durability, string policy, string expected)
    {
        _preview.AddChild("delete", StatefulSet, "orders-0", Set(2, "a", durability));
        _preview.AddChild("delete", "redisinfra:index:Drain", "orders-drain",
            $$"""{ "kind": "cluster", "kubernetes": { "claimPolicy": "{{policy}}" } }""");

        Assert.Equal([expected], Lines());
    }

    [Fact]
    public void In_ShardIsDeletedWithTheHealthCheck_IsALossAlthoughTheDrainStays()
    {
        _preview.AddChild("delete", StatefulSet, "orders-0", Set(2, "a", "replicas"));
        Assert.Empty(Lines());

        _preview.AddChild("delete", "redisinfra:index:HealthCheck", "orders-last-check");

        Assert.StartsWith("data-loss: orders: ", Assert.Single(Lines()));
    }

    [Fact]
    public void In_DeletedWithItsNamespace_SaysThatNoBackupIsTaken()
    {
        AddRemovalWithBackups("");
        var owner = _preview.AddChild("delete", "kubernetes:core/v1:Namespace", "prod");
        const string backup = """{ "name": "orders", "cronJob": "orders-backup", "pods": "", "isNeeded": true }""";
        _preview.AddChild("delete", "redisinfra:index:HealthCheck", "orders-last-check",
            $$"""{ "finalBackups": [{{backup}}] }""");
        _preview.LastStep["oldState"]!["deletedWith"] = owner;

        Assert.Contains(Lines(), line => line.StartsWith(
            "data-loss: orders: no backup of orders is taken, because it has the option DeletedWith"));
        Assert.DoesNotContain(Lines(), line => line.StartsWith("backup: "));
    }

    [Theory]
    [InlineData(false, "2Gi", "shop", "spec.volumeClaimTemplates", false)]
    [InlineData(true, "2Gi", "shop", "spec.volumeClaimTemplates", true)]
    [InlineData(false, "2Gi", "other", "spec.volumeClaimTemplates", true)]
    [InlineData(false, "1Gi", "shop", "id", true)]
    public void Replacement_OfAStatefulSetWithData_IsRefusedUnlessItsPvcsOnlyGrow(
        bool deletesLast, string size, string team, string reason, bool isRefused)
    {
        AddReplacement("replace", StatefulSet, "orders-0", reason, WithPvc("1Gi", "shop"), WithPvc(size, team));
        _preview.LastStep["oldState"]!["delete"] = deletesLast;

        Assert.Equal(isRefused, Removals.UnpreparedReplacementsIn(_preview.Build()).Any());

        static string WithPvc(string size, string team) => $$"""
            { "metadata": { "annotations": { "redisinfra.io/durability": "volume" } },
              "spec": { "volumeClaimTemplates": [{ "metadata": { "labels": { "team": "{{team}}" } },
                "spec": { "resources": { "requests": { "storage": "{{size}}" } } } }] } }
            """;
    }

    [Fact]
    public void In_RemovedWithBackups_SaysThatOneIsTakenAndWhetherItIsKept()
    {
        AddRemovalWithBackups(""" "needs": [{ "kind": "PersistentVolumeClaim", "name": "a" }] """);
        const string backup = """{ "name": "orders", "cronJob": "orders-backup", "pods": "", "isNeeded": true }""";
        _preview.AddChild("delete", "redisinfra:index:HealthCheck", "orders-last-check",
            $$"""{ "finalBackups": [{{backup}}], "kubernetes": { "namespace": "prod" } }""");

        Assert.Equal(
            [
                "data-loss: orders: it is removed, and its PVCs are deleted",
                "backup: orders: a backup of orders is taken before its data is deleted",
            ],
            Lines());

        _preview.AddChild("delete", "kubernetes:core/v1:PersistentVolumeClaim", "a",
            """{ "metadata": { "name": "a" } }""");
        Assert.Contains("data-loss: orders: PVC a, which has its backups, is deleted, too", Lines());
    }

    [Theory]
    [InlineData("", "true", "no up of it has succeeded yet.*first let an up of it succeed")]
    [InlineData("CronJob", "true", "no up of it has succeeded yet.*first run redisinfra backup run orders$")]
    [InlineData("CronJob HealthCheck", "false", "backups.beforeChanges is false.*redisinfra backup run orders$")]
    [InlineData("HealthCheck", "true", "the last up that succeeded didn't ask for one.*let an up of it succeed")]
    public void In_RemovedWithoutABackup_SaysWhyAndHowToGetOne(string created, string beforeChanges, string expected)
    {
        AddRemovalWithBackups($""" "name": "orders-backup", "beforeChanges": {beforeChanges} """);
        const string CronJob = """{ "metadata": { "name": "orders-backup" } }""";
        if (created.Contains("CronJob"))
            _preview.AddChild("delete", "kubernetes:batch/v1:CronJob", "a", CronJob);
        if (created.Contains("HealthCheck"))
            _preview.AddChild("delete", "redisinfra:index:HealthCheck", "orders-last-check");

        Assert.Matches($"^data-loss: orders: no backup is taken first, because {expected}", Lines().Last());
    }

    [Theory]
    [InlineData("key", true)]
    [InlineData("AWS_ACCESS_KEY_ID", false)]
    public void In_SecretOfTheBackupsIsDeleted_IsDataLossIfItHasTheKey(string entry, bool isLoss)
    {
        _preview.AddChild("delete", "redisinfra:index:BackupCheck", "orders-backup-check",
            $$"""{ "spec": { "needs": [{ "kind": "Secret", "name": "a", "key": "{{entry}}" }] } }""");
        _preview.AddChild("delete", "kubernetes:core/v1:Secret", "a", """{ "metadata": { "name": "a" } }""");

        const string Loss = "data-loss: orders: Secret a, which has its backups' key, is deleted, too";
        Assert.Equal(isLoss, Lines().Contains(Loss));
    }

    [Fact]
    public void In_ShardRemovedAfterItsDrain_IsNoLoss()
    {
        _preview.AddChild("delete", StatefulSet, "orders-3", Set(2, "a", "replicas"));

        Assert.Empty(Lines());
    }

    [Theory]
    [InlineData("create")]
    [InlineData("same")]
    public void In_EffectsOfADataCheck_AreShown(string op)
    {
        var check = _preview.AddChild(op, "redisinfra:index:DataCheck", "orders-data-check");
        _preview.Say(check, EffectKind.Unknown, "b");
        _preview.Say(check, EffectKind.DataLoss, "a");
        _preview.Say(check, "data-loss: only a message");

        Assert.Equal(["data-loss: orders: a", "unknown: orders: b"], Lines());
    }

    [Fact]
    public void In_OtherSecretValue_IsARestart()
    {
        _preview.AddChild("update", StatefulSet, "orders-0", Set(1, "[secret]", "none"));
        _preview.LastStep["detailedDiff"] =
            new JsonObject { ["spec.template.spec.containers[0].image"] = new JsonObject() };

        Assert.Equal(["restart: orders: 1 pod restarts, because of a hidden value"], Lines());
    }

    [Theory]
    [InlineData(StatefulSet, "replicas", false)]
    [InlineData("kubernetes:apps/v1:Deployment", "none", true)]
    [InlineData("kubernetes:apps/v1:Deployment", "volume", false)]
    [InlineData("kubernetes:core/v1:PersistentVolumeClaim", "", true)]
    public void In_ReplacedWithItsData_IsDataLoss(string type, string durability, bool isLoss)
    {
        _preview.AddChild("replace", type, "orders-0", Set(2, "a", durability));

        Assert.Equal(isLoss, Lines().Any(line => line.StartsWith("data-loss: orders: ")));
    }

    [Fact]
    public void In_RefreshBeforeAnUpdate_TheUpdateCounts()
    {
        _preview.AddChild("refresh", "redisinfra:index:Topology", "orders-topology");
        var topology = _preview.AddChild("update", "redisinfra:index:Topology", "orders-topology");
        _preview.Say(topology, EffectKind.Data, "4,096 slots move");

        Assert.Equal(["data: orders: 4,096 slots move"], Lines());
    }

    [Fact]
    public void ToMarkdown_Effects_AreRowsOfATable() => Assert.Equal(
        """
        **This change loses data.**

        | effect | deployment | what happens |
        |---|---|---|
        | **data-loss** | orders | a \| b |

        """,
        new PreviewReport { Effects = [new(EffectKind.DataLoss, "orders", "a | b")] }.ToMarkdown());

    [Theory]
    [InlineData("create", null, 6, "orders      6")]
    [InlineData("update", 6, 8, "orders      6 -> 8")]
    [InlineData("delete", 6, null, "orders      6 -> 0")]
    [InlineData("same", 6, 6, "Cost and capacity stay the same: 6 pods.")]
    public void Costs_StepOfTheHealthCheck_CompareItsFootprints(string op, int? before, int? after, string line)
    {
        _preview.AddChild(op, "redisinfra:index:HealthCheck", "orders-last-check", Inputs(before), Inputs(after));

        Assert.EndsWith($"{line}\n", PreviewCosts.In(_preview.Build()).ToText());

        static string Inputs(int? pods) => pods is null
            ? "{}"
            : $$"""{ "footprint": {{SpecJson.Write(new Footprint(Totals.Zero with { Pods = pods.Value }))}} }""";
    }

    private string[] Lines() => [.. PreviewEffects.In(_preview.Build()).Select(effect => $"{effect}")];

    private static string Set(int replicas, string image, string durability = "volume") =>
        $$"""
        { "metadata": { "annotations": { "redisinfra.io/durability": "{{durability}}" } },
          "spec": { "replicas": {{replicas}},
          "template": { "spec": { "containers": [{ "image": "{{image}}" }] } } } }
        """;

    private void AddNewImage(string role)
    {
        _preview.AddChild("update", "kubernetes:apps/v1:Deployment", $"orders-{role}", Running("a"), Running("b"));

        string Running(string image) => $$"""
            { "spec": { "replicas": 2, "template": {
              "metadata": { "labels": { "app.kubernetes.io/component": "{{role}}" } },
              "spec": { "containers": [{ "image": "{{image}}" }] } } } }
            """;
    }

    private void AddRemovalWithBackups(string spec)
    {
        const string kubernetes = """ "kubernetes": { "namespace": "prod", "claimPolicy": "delete" } """;
        _preview.AddChild("delete", "redisinfra:index:Preflight", "orders-preflight");
        _preview.AddChild("delete", "redisinfra:index:Drain", "orders-drain",
            $$"""{ "kind": "cluster", {{kubernetes}} }""");
        _preview.AddChild("delete", "redisinfra:index:BackupCheck", "orders-backup-check",
            $$"""{ "spec": { {{spec}} }, {{kubernetes}} }""");
    }

    private void AddReplacement(
        string op, string type, string name, string reason, string inputs = "{}", string? changed = null)
    {
        _preview.AddChild(op, type, name, inputs, changed);
        _preview.LastStep["replaceReasons"] = new JsonArray(reason);
    }
}
