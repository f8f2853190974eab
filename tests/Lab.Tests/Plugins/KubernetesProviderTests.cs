using RedisInfra.StandIns.Plugins;
using RedisInfra.StandIns.Plugins.Kubernetes;

namespace Lab.Tests.Plugins;

public sealed class KubernetesProviderTests(LabNamespace place)
    : IClassFixture<LabNamespace>, IAsyncDisposable
{
    private const string ConfigMap = "kubernetes:core/v1:ConfigMap";
    private const string Secret = "kubernetes:core/v1:Secret";
    private const string Service = "kubernetes:core/v1:Service";

    private readonly ProviderHarness _provider = new(place.Name);

    public ValueTask DisposeAsync() => _provider.DisposeAsync();

    [LabFact]
    public async Task ConfigMap_ThroughItsLife_FollowsTheProgram()
    {
        var created = await _provider.CreateAsync(ConfigMap, "{apiVersion: v1, kind: ConfigMap, data: {a: '1'}}");

        Assert.Matches($"^{place.Name}/thing-[0-9a-f]{{8}}$", created.Id);
        Assert.Equal("1", await DataAsync(created, "a"));

        var labelled = "{apiVersion: v1, kind: ConfigMap, metadata: {labels: {x: y}}, data: {a: '1'}}";
        var diff = await _provider.DiffAsync(created, labelled);
        Assert.Equal((true, 0), (diff.Changes, diff.Replaces!.Count));
        await _provider.UpdateAsync(created, labelled, preview: true);
        Assert.Equal("", await place.KubectlAsync("get", "cm", Name(created), "-o", "jsonpath={.metadata.labels}"));
        var updated = await _provider.UpdateAsync(created, labelled);
        Assert.Equal(created.Uid, updated.Uid);

        var unlabelled = await _provider.UpdateAsync(updated, "{apiVersion: v1, kind: ConfigMap, data: {a: '1'}}");
        Assert.Equal("", await place.KubectlAsync("get", "cm", Name(unlabelled), "-o", "jsonpath={.metadata.labels}"));

        await _provider.DeleteAsync(unlabelled);
        Assert.NotEqual(0, (await Lab.TryKubectlAsync("-n", place.Name, "get", "cm", Name(unlabelled))).Exit);
        await _provider.DeleteAsync(unlabelled);
    }

    [LabFact]
    public async Task ConfigMap_OfFixedNameWithNewData_IsReplacedByDeletingItFirst()
    {
        var old = await _provider.CreateAsync(
            ConfigMap, "{apiVersion: v1, kind: ConfigMap, metadata: {name: fixed}, data: {a: '1'}}");

        var diff = await _provider.DiffAsync(
            old, "{apiVersion: v1, kind: ConfigMap, metadata: {name: fixed}, data: {a: '2'}}");

        Assert.Equal(["data.a"], diff.Replaces);
        Assert.True(diff.DeleteBeforeReplace);
        await _provider.DeleteAsync(old);
        var replaced = await _provider.CreateAsync(
            ConfigMap, "{apiVersion: v1, kind: ConfigMap, metadata: {name: fixed}, data: {a: '2'}}");
        Assert.NotEqual(old.Uid, replaced.Uid);
        Assert.Equal("2", await DataAsync(replaced, "a"));
    }

    [LabFact]
    public async Task Read_AfterSomeoneElsesChange_ShowsItAndAnUpdateUndoesItOrSaysWhoStandsInTheWay()
    {
        var yaml = "{apiVersion: v1, kind: ConfigMap, metadata: {name: drifting}, data: {a: '1', b: '2'}}";
        var created = await _provider.CreateAsync(ConfigMap, yaml);
        var unchanged = await _provider.ReadAsync(created);
        Assert.Empty(ObjectDiff.Changes(created.Inputs, Bag(unchanged.Inputs)));

        await place.KubectlAsync(
            "patch", "cm", "drifting", "--field-manager=other-tool",
            "-p", "{\"data\":{\"a\":\"changed\",\"new\":\"3\"}}");

        var read = await _provider.ReadAsync(created);
        Assert.Equal("data.a", Assert.Single(ObjectDiff.Changes(created.Inputs, Bag(read.Inputs))).Text);
        var refreshed = created with { Inputs = Bag(read.Inputs), Outputs = Bag(read.Outputs) };
        var error = await Assert.ThrowsAsync<PluginException>(() => _provider.UpdateAsync(refreshed, yaml));
        Assert.Contains("pulumi.com/patchForce", error.Message);
        Assert.Contains("other-tool", error.Message);
        Assert.Equal("changed", await DataAsync(created, "a"));

        await _provider.UpdateAsync(refreshed, "{apiVersion: v1, kind: ConfigMap, metadata: {name: drifting, "
            + "annotations: {pulumi.com/patchForce: 'true'}}, data: {a: '1', b: '2'}}");
        Assert.Equal("1", await DataAsync(created, "a"));

        await place.KubectlAsync("delete", "cm", "drifting");
        Assert.Equal("", (await _provider.ReadAsync(created)).Id);
    }

    [LabFact]
    public async Task Create_ObjectThatKubectlMade_IsRefused()
    {
        await place.KubectlAsync("create", "configmap", "taken", "--from-literal=a=mine");

        var error = await Assert.ThrowsAsync<PluginException>(() => _provider.CreateAsync(
            ConfigMap, "{apiVersion: v1, kind: ConfigMap, metadata: {name: taken}, data: {a: ours}}"));

        Assert.Contains("already exists", error.Message);
        Assert.Equal("mine", await place.KubectlAsync("get", "cm", "taken", "-o", "jsonpath={.data.a}"));
    }

    [LabFact]
    public async Task Update_OfWhatTheOfficialProviderCreated_ChangesAndRemovesItsFields()
    {
        await place.KubectlAsync(
            "create", "configmap", "theirs", "--from-literal=a=1", "--from-literal=b=1",
            "--field-manager=pulumi-kubernetes");
        var yaml = "{apiVersion: v1, kind: ConfigMap, metadata: {name: theirs}, data: {a: '2'}}";

        await _provider.UpdateAsync(new(ConfigMap, $"{place.Name}/theirs", [], []), yaml);

        Assert.Equal("{\"a\":\"2\"}", await place.KubectlAsync("get", "cm", "theirs", "-o", "jsonpath={.data}"));
    }

    [LabFact]
    public async Task Secret_Created_IsSecretInStateAndReadsWithoutDrift()
    {
        var created = await _provider.CreateAsync(
            Secret, "{apiVersion: v1, kind: Secret, metadata: {name: hidden}, stringData: {password: hunter2}}");

        Assert.True(created.Inputs["stringData"].IsSecret);
        Assert.True(created.Outputs["data"].IsSecret);
        var read = await _provider.ReadAsync(created);
        Assert.Empty(ObjectDiff.Changes(created.Inputs, Bag(read.Inputs)));
        Assert.True(read.Inputs!["stringData"].IsSecret);
        Assert.Equal("hunter2", await DecodedAsync("hidden"));
    }

    [LabFact]
    public async Task Service_Created_ExistsAndPreviewClaimsNoAddress()
    {
        var yaml = "{apiVersion: v1, kind: Service, metadata: {name: door}, spec: {selector: {app: nobody}, "
            + "clusterIP: None, ports: [{name: redis, port: 6379, protocol: TCP}]}}";
        var open = yaml.Replace("clusterIP: None, ", "").Replace("door", "gate");

        var preview = await _provider.PreviewCreateAsync(Service, open);
        var created = await _provider.CreateAsync(Service, yaml);

        Assert.False(ObjectName.Map(preview, "spec").ContainsKey("clusterIP"));
        Assert.Equal("None", ObjectName.Map(created.Outputs, "spec").Text("clusterIP"));
        Assert.NotEqual(0, (await Lab.TryKubectlAsync("-n", place.Name, "get", "service", "gate")).Exit);
    }

    [LabFact]
    public async Task Create_InANamespaceThatIsMissing_NamesItAndPreviewLeavesItOpen()
    {
        var yaml = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: nowhere-at-all}}";

        var preview = await _provider.PreviewCreateAsync(ConfigMap, yaml);
        var error = await Assert.ThrowsAsync<PluginException>(() => _provider.CreateAsync(ConfigMap, yaml));

        Assert.Equal(["apiVersion", "kind", "metadata"], preview.Keys.Order());
        Assert.Contains("nowhere-at-all", error.Message);
    }

    [LabFact]
    public async Task Preview_BadQuantity_IsRefusedAndNamesTheField()
    {
        var error = await Assert.ThrowsAsync<PluginException>(() => _provider.PreviewCreateAsync(
            "kubernetes:core/v1:PersistentVolumeClaim",
            "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: a}, spec: {accessModes: [ReadWriteOnce], "
            + "resources: {requests: {storage: 1Gx}}}}"));

        Assert.Contains("quantit", error.Message);
    }

    private static string Name(Deployed deployed) => deployed.Id[(deployed.Id.IndexOf('/') + 1)..];

    private async Task<string> DataAsync(Deployed map, string key) =>
        await place.KubectlAsync("get", "cm", Name(map), "-o", $"jsonpath={{.data.{key}}}");

    private async Task<string> DecodedAsync(string secret) => System.Text.Encoding.UTF8.GetString(
        Convert.FromBase64String(await place.KubectlAsync("get", "secret", secret, "-o", "jsonpath={.data.password}")));

    private static System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue> Bag(
        IDictionary<string, Pulumi.Experimental.PropertyValue>? values) =>
        System.Collections.Immutable.ImmutableDictionary.CreateRange(values!);
}
