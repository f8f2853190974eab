using System.Text.Json.Nodes;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;

namespace RedisInfra.Cli.Tests.Previews;

public sealed class PreviewEffectsTests
{
    private const string Orders = "redisinfra:index:RedisCluster", StatefulSet = "kubernetes:apps/v1:StatefulSet";
    private readonly JsonArray _steps = [];
    private readonly JsonArray _messages = [];

    [Fact]
    public void In_NewOrUnchanged_Nothing()
    {
        Add("create", StatefulSet, "orders-0", null, Set(2, "a"));
        Add("same", StatefulSet, "orders-1", Set(2, "a"), Set(2, "a"));
        Say(Add("create", "redisinfra:index:Topology", "orders-topology", null, "{}"), "forms a cluster");

        Assert.Empty(PreviewEffects.In(Preview));
        Assert.Equal("Effects: no data moves, and no pod restarts.\n", new PreviewReport().ToText());
    }

    [Fact]
    public void In_RestoreIntoANewDeployment_IsShown()
    {
        Say(Add("create", "redisinfra:index:DataImportCheck", "orders-restore-check", null, "{}"),
            "restores a backup");

        Assert.EndsWith("restores a backup", Assert.Single(Lines()));
    }

    [Fact]
    public void In_OtherImageAndMoreShards_SaysWhichPodsRestartAndWhatMoves()
    {
        Add("update", StatefulSet, "orders-0", Set(2, "a"), Set(2, "b"));
        Add("update", StatefulSet, "orders-1", Set(2, "a"), Set(2, "b"));
        Say(Add("update", "redisinfra:index:Topology", "orders-topology", "{}", "{}"), "4,096 slots move\nso:");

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
        Add("update", "kubernetes:apps/v1:Deployment", "orders-0", Running("a"), Running("b"));

        Assert.Equal(expected, Lines().SingleOrDefault());

        string Running(string image) => $$"""
            { "spec": { "replicas": 2, "template": {
              "metadata": { "labels": { "app.kubernetes.io/component": "{{role}}" } },
              "spec": { "containers": [{ "image": "{{image}}" }] } } } }
            """;
    }

    [Fact]
    public void In_ManyChecksFailForOneReason_SaysItOnce()
    {
        foreach (var (name, why) in new[] { ("ips", "see RI4005"), ("drain", "see RI4005"), ("access", "it is busy") })
        {
            var text = $"RI4690 orders-{name}: RedisInfra couldn't check the {name}: {why}.";
            Say(Add("update", "redisinfra:index:Drain", $"orders-{name}", "{}", "{}"), text, EffectKind.Unknown);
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
        Add("update", StatefulSet, "orders-0", Requesting("20m"), Requesting("10m"));

        Assert.Equal(["restart: orders: 2 pods restart, because of the agent's cpu"], Lines());

        static string Requesting(string cpu) => $$"""
            { "spec": { "replicas": 2, "template": { "spec": {
              "initContainers": [{ "name": "agent", "resources": { "requests": { "cpu": "{{cpu}}" } } }] } } } }
            """;
    }

    [Theory]
    [InlineData("agent", "a new agent")]
    [InlineData("config", "configuration")]
    public void In_OtherSecretWithFiles_NamesTheReason(string volume, string reason)
    {
        Add("update", StatefulSet, "orders-0", Mounting("a"), Mounting("b"));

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
        Say(Add("update", "redisinfra:index:Rollout", "orders-rollout", "{}", "{}"), Order, EffectKind.Restart);
        Assert.Equal([$"restart: orders: {Order}"], Lines());

        Add("update", StatefulSet, "orders-0", Set(2, "a"), Set(2, "b"));
        Assert.Equal(
            ["restart: orders: 2 pods restart, because of image; restart order: orders-0-1, orders-0-0 (master)"],
            Lines());
    }

    /// <summary>The official engine reports up to three steps for it.</summary>
    [Fact]
    public void In_Replaced_SaysWhyOnce()
    {
        foreach (var op in new[] { "create-replacement", "replace", "delete-replaced" })
            Add(op, "kubernetes:core/v1:Service", "orders", "{}", "{}", "spec.clusterIP");
        Add("replace", "kubernetes:core/v1:ConfigMap", "orders-settings", "{}", "{}", "data");
        Add("replace", "kubernetes:core/v1:Secret", "orders-users", "{}", "{}", "stringData.app");
        Add("replace", StatefulSet, "orders-0", "{}", "{}", "spec.volumeClaimTemplates[0].spec");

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
        Add("delete", StatefulSet, "orders-0", Set(2, "a", durability), null);
        Add("delete", "redisinfra:index:Drain", "orders-drain",
            $$"""{ "kind": "cluster", "kubernetes": { "claimPolicy": "{{policy}}" } }""", null);

        Assert.Equal([expected], Lines());
    }

    [Fact]
    public void In_ShardIsDeletedWithTheHealthCheck_IsALossAlthoughTheDrainStays()
    {
        Add("delete", StatefulSet, "orders-0", Set(2, "a", "replicas"), null);
        Assert.Empty(Lines());

        Add("delete", "redisinfra:index:HealthCheck", "orders-last-check", "{}", null);

        Assert.StartsWith("data-loss: orders: ", Assert.Single(Lines()));
    }

    [Fact]
    public void In_DeletedWithItsNamespace_SaysThatNoBackupIsTaken()
    {
        AddRemovalWithBackups("");
        var owner = Add("delete", "kubernetes:core/v1:Namespace", "prod", "{}", null);
        const string backup = """{ "name": "orders", "cronJob": "orders-backup", "pods": "", "isNeeded": true }""";
        Add("delete", "redisinfra:index:HealthCheck", "orders-last-check",
            $$"""{ "finalBackups": [{{backup}}] }""", null);
        _steps[^1]!["oldState"]!["deletedWith"] = owner;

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
        Add("replace", StatefulSet, "orders-0", WithPvc("1Gi", "shop"), WithPvc(size, team), reason);
        _steps[0]!["oldState"]!["delete"] = deletesLast;
        var preview = PreviewDocument.Read(new JsonObject { ["steps"] = _steps.DeepClone() });

        Assert.Equal(isRefused, Removals.UnpreparedReplacementsIn(preview).Any());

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
        Add("delete", "redisinfra:index:HealthCheck", "orders-last-check",
            $$"""{ "finalBackups": [{{backup}}], "kubernetes": { "namespace": "prod" } }""", null);

        Assert.Equal(
            [
                "data-loss: orders: it is removed, and its PVCs are deleted",
                "backup: orders: a backup of orders is taken before its data is deleted",
            ],
            Lines());

        Add("delete", "kubernetes:core/v1:PersistentVolumeClaim", "a", """{ "metadata": { "name": "a" } }""", null);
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
        if (created.Contains("CronJob"))
            Add("delete", "kubernetes:batch/v1:CronJob", "a", """{ "metadata": { "name": "orders-backup" } }""", null);
        if (created.Contains("HealthCheck"))
            Add("delete", "redisinfra:index:HealthCheck", "orders-last-check", "{}", null);

        Assert.Matches($"^data-loss: orders: no backup is taken first, because {expected}", Lines().Last());
    }

    [Theory]
    [InlineData("key", true)]
    [InlineData("AWS_ACCESS_KEY_ID", false)]
    public void In_SecretOfTheBackupsIsDeleted_IsDataLossIfItHasTheKey(string entry, bool isLoss)
    {
        Add("delete", "redisinfra:index:BackupCheck", "orders-backup-check",
            $$"""{ "spec": { "needs": [{ "kind": "Secret", "name": "a", "key": "{{entry}}" }] } }""", null);
        Add("delete", "kubernetes:core/v1:Secret", "a", """{ "metadata": { "name": "a" } }""", null);

        const string Loss = "data-loss: orders: Secret a, which has its backups' key, is deleted, too";
        Assert.Equal(isLoss, Lines().Contains(Loss));
    }

    [Fact]
    public void In_ShardRemovedAfterItsDrain_IsNoLoss()
    {
        Add("delete", StatefulSet, "orders-3", Set(2, "a", "replicas"), null);

        Assert.Empty(Lines());
    }

    [Theory]
    [InlineData("create")]
    [InlineData("same")]
    public void In_EffectsOfADataCheck_AreShown(string op)
    {
        var check = Add(op, "redisinfra:index:DataCheck", "orders-data-check", "{}", "{}");
        Say(check, "b", EffectKind.Unknown);
        Say(check, "a", EffectKind.DataLoss);
        _messages.Add(new JsonObject { ["urn"] = check, ["message"] = "data-loss: only a message" });

        Assert.Equal(["data-loss: orders: a", "unknown: orders: b"], Lines());
    }

    [Fact]
    public void In_OtherSecretValue_IsARestart()
    {
        Add("update", StatefulSet, "orders-0", Set(1, "[secret]", "none"), Set(1, "[secret]", "none"));
        _steps[0]!["detailedDiff"] = new JsonObject { ["spec.template.spec.containers[0].image"] = new JsonObject() };

        Assert.Equal(["restart: orders: 1 pod restarts, because of a hidden value"], Lines());
    }

    [Theory]
    [InlineData(StatefulSet, "replicas", false)]
    [InlineData("kubernetes:apps/v1:Deployment", "none", true)]
    [InlineData("kubernetes:apps/v1:Deployment", "volume", false)]
    [InlineData("kubernetes:core/v1:PersistentVolumeClaim", "", true)]
    public void In_ReplacedWithItsData_IsDataLoss(string type, string durability, bool isLoss)
    {
        Add("replace", type, "orders-0", Set(2, "a", durability), Set(2, "a", durability));

        Assert.Equal(isLoss, Lines().Any(line => line.StartsWith("data-loss: orders: ")));
    }

    [Fact]
    public void In_RefreshBeforeAnUpdate_TheUpdateCounts()
    {
        Add("refresh", "redisinfra:index:Topology", "orders-topology", "{}", "{}");
        Say(Add("update", "redisinfra:index:Topology", "orders-topology", "{}", "{}"), "4,096 slots move");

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
        Add(op, "redisinfra:index:HealthCheck", "orders-last-check", Inputs(before), Inputs(after));

        Assert.EndsWith($"{line}\n", PreviewCosts.In(Preview).ToText());

        static string? Inputs(int? pods) => pods is null
            ? null
            : $$"""{ "footprint": {{SpecJson.Write(new Footprint(Totals.Zero with { Pods = pods.Value }))}} }""";
    }

    private PreviewDocument Preview => PreviewDocument.Read(
        new JsonObject { ["steps"] = _steps.DeepClone(), ["diagnostics"] = _messages.DeepClone() });

    private string[] Lines() => [.. PreviewEffects.In(Preview).Select(effect => $"{effect}")];

    private static string Set(int replicas, string image, string durability = "volume") =>
        $$"""
        { "metadata": { "annotations": { "redisinfra.io/durability": "{{durability}}" } },
          "spec": { "replicas": {{replicas}},
          "template": { "spec": { "containers": [{ "image": "{{image}}" }] } } } }
        """;

    private static string Urn(string type, string name) => $"urn:pulumi:dev::shop::{type}::{name}";

    private void AddRemovalWithBackups(string spec)
    {
        const string kubernetes = """ "kubernetes": { "namespace": "prod", "claimPolicy": "delete" } """;
        Add("delete", "redisinfra:index:Preflight", "orders-preflight", "{}", null);
        Add("delete", "redisinfra:index:Drain", "orders-drain", $$"""{ "kind": "cluster", {{kubernetes}} }""", null);
        Add("delete", "redisinfra:index:BackupCheck", "orders-backup-check",
            $$"""{ "spec": { {{spec}} }, {{kubernetes}} }""", null);
    }

    private string Add(string op, string type, string name, string? old, string? now, string reason = "")
    {
        var urn = Urn($"{Orders}${type}", name);
        var step = new JsonObject { ["op"] = op, ["urn"] = urn };
        foreach (var (state, inputs) in new[] { ("oldState", old), ("newState", now) })
        {
            if (inputs is null)
                continue;
            step[state] = new JsonObject
            {
                ["custom"] = true,
                ["parent"] = Urn(Orders, "orders"),
                ["inputs"] = JsonNode.Parse(inputs),
            };
        }

        if (reason.Length > 0)
            step["replaceReasons"] = new JsonArray(reason);
        _steps.Add(step);
        return urn;
    }

    private void Say(string urn, string text, EffectKind kind = EffectKind.Data) =>
        _messages.Add(new JsonObject { ["urn"] = urn, ["message"] = $"{new Effect(kind, text)}" });
}
