using System.Text.Json.Nodes;
using Pulumi.Experimental;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Tests.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Rollout;

/// <summary>Things change between the data check and the deletion of a pod.</summary>
public sealed partial class RolloutTests
{
    [Theory]
    [InlineData(VolumeFaultKind.PvcTerminating)]
    [InlineData(VolumeFaultKind.PvcMissing)]
    [InlineData(VolumeFaultKind.VolumeTerminating)]
    public async Task Update_VolumeIsDeletedDuringTheRollout_KeepsItsPod(VolumeFaultKind kind)
    {
        _cluster.Mount("cache-1-1", "data-cache-1-1");
        _cluster.Deleted += _ => _cluster.Break("data-cache-1-1", kind);

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.StartsWith("RI4911 cache-1-1: The pod has to restart", stopped.Message);
        Assert.Equal(["cache-0-0", "cache-0-1"], _restarted);
    }

    [Fact]
    public async Task Update_DeclaredStatefulSetIsMissing_FailsAlsoWithoutAChange()
    {
        await UpdateAsync();
        _cluster.Objects.Remove("StatefulSet prod/cache-1");

        Assert.True((await DiffAsync()).Changes);
        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.StartsWith("RI4901 StatefulSet cache-1: ", stopped.Message);
    }

    [Fact]
    public async Task Update_ServerWithoutVolumeOrReplicaHasKeysByNow_NeedsConsent()
    {
        _lastCopies.Add("cache-0-0");
        _cluster.Objects["StatefulSet prod/cache-0"]["metadata"]!["annotations"] =
            new JsonObject { [DurabilityAnnotation.Key] = "none" };

        var stopped = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync());

        Assert.Matches("^RI4801 cache-0-0: .*change-[0-9a-f]{8}", stopped.Message);
        Assert.Empty(_restarted);

        // This consent is left over from an earlier change, which has restarted an earlier pod.
        var allowed = Inputs("2").Add("allowsLoss", new(true)).Add("checkedPods", Bags.List(new PropertyValue("old")));
        await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync(inputs: allowed));
        Assert.Empty(_restarted);

        var uids = _cluster.Objects.Values.Select(found => $"{found["metadata"]!["uid"]}");
        await UpdateAsync(inputs: allowed.SetItem("checkedPods", PropertyValues.Texts(uids)));

        Assert.Equal(4, _restarted.Count);
    }

    [Fact]
    public async Task Update_PodIsReplacedWhileItIsAsked_KeepsTheNewPod()
    {
        var answers = 0;
        _cluster.Agent = (pod, _) =>
        {
            // The first answer is for the order of the restarts, the second for the deletion.
            if (pod == "cache-0-0" && ++answers == 2)
                PutPod(pod, "new");
            return FakeKubernetes.Reporting($"aof_enabled:1\naof_last_write_status:ok\n{Answer(pod)}");
        };

        await UpdateAsync();

        Assert.Equal(["cache-0-1", "cache-1-1", "cache-1-0"], _restarted);
    }
}
