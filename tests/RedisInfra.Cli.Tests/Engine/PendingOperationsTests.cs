using System.Text.Json.Nodes;
using RedisInfra.Cli.Engine;

namespace RedisInfra.Cli.Tests.Engine;

public sealed class PendingOperationsTests
{
    private const string Set = "kubernetes:apps/v1:StatefulSet", Topology = "redisinfra:index:Topology";
    private readonly JsonArray _resources = [Resource("redisinfra:index:ClusterIdentityCheck", "guard", "g")];
    private readonly JsonArray _pending = [];
    private readonly JsonObject _state;

    public PendingOperationsTests() => _state = new()
    {
        ["deployment"] = new JsonObject { ["resources"] = _resources, ["pending_operations"] = _pending },
    };

    [Fact]
    public void Settle_NothingOfOursIsPending_ChangesNothing()
    {
        Assert.Null(PendingOperations.Settle(new JsonObject { ["deployment"] = null }));
        Pend("creating", Resource("aws:s3:Bucket", "other"));
        Assert.Null(PendingOperations.Settle(_state));
    }

    [Fact]
    public void Settle_CreationOfAnObject_RecordsItAndChecksItInTheSameCluster()
    {
        Pend("creating", Resource(Set, "a"));

        var settled = PendingOperations.Settle(_state)!;

        Assert.Equal(["g", "shop/a marked"], Lines(settled.State));
        Assert.Equal(["a", "guard"], settled.ToRefresh.Select(urn => urn.Split("::")[^1]));
        Assert.Empty(settled.State["deployment"]!["pending_operations"]!.AsArray());
    }

    [Fact]
    public void Settle_CreationOfOurs_IsLeftToTheNextUpdate()
    {
        Pend("creating", Resource(Topology, "a"));

        var settled = PendingOperations.Settle(_state)!;

        Assert.Equal(["g"], Lines(settled.State));
        Assert.Empty(settled.ToRefresh);
    }

    [Theory]
    [InlineData("updating")]
    [InlineData("deleting")]
    public void Settle_ChangeOfAResource_MakesTheNextRunUpdateIt(string operation)
    {
        _resources.Add(Resource(Topology, "a", "id"));
        Pend(operation, Resource(Topology, "a", "id"));

        Assert.Equal(["g", "id marked"], Lines(PendingOperations.Settle(_state)!.State));
    }

    [Theory]
    [InlineData("shop/a", true, "g", "shop/a marked", "later")]
    [InlineData("shop/old", false, "g", "shop/a marked", "shop/old to delete", "later")]
    public void Settle_Replacement_TakesThePlaceOfTheOldObject(string id, bool wasDeleted, params string[] lines)
    {
        _resources.Add(Resource(Set, "a", id));
        if (wasDeleted)
            _resources[^1]!["pendingReplacement"] = true;
        _resources.Add(Resource(Topology, "later", "later"));
        Pend("creating", Resource(Set, "a"));

        Assert.Equal(lines, Lines(PendingOperations.Settle(_state)!.State));
    }

    [Fact]
    public void Settle_KilledAgainBeforeTheRefresh_ChecksTheSameObjects()
    {
        Pend("creating", Resource(Set, "a"));
        var first = PendingOperations.Settle(_state)!;

        Assert.Equal(first.ToRefresh, PendingOperations.Settle(first.State)!.ToRefresh);
    }

    [Fact]
    public void MarkAgain_AfterTheRefresh_MarksOnlyObjectsThatExist()
    {
        Pend("creating", Resource(Set, "a"));
        Pend("creating", Resource(Set, "b"));
        var settled = PendingOperations.Settle(_state)!;
        _resources.Add(Resource(Set, "b", "shop/b"));

        Assert.Equal(["g", "shop/b marked"], Lines(settled.RestoreMarkers(_state)));
    }

    private void Pend(string type, JsonObject resource) =>
        _pending.Add(new JsonObject { ["type"] = type, ["resource"] = resource });

    private static IEnumerable<string> Lines(JsonNode state) => state["deployment"]!["resources"]!.AsArray().Select(
        one => $"{one!["id"]}{(one["initErrors"] is null ? "" : " marked")}"
            + (one["delete"] is null ? "" : " to delete"));

    private static JsonObject Resource(string type, string name, string? id = null) => new()
    {
        ["urn"] = $"urn:pulumi:dev::shop::{type}::{name}",
        ["type"] = type,
        ["id"] = id,
        ["inputs"] = new JsonObject { ["metadata"] = new JsonObject { ["name"] = name, ["namespace"] = "shop" } },
    };
}
