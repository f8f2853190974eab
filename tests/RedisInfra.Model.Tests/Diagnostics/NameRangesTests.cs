using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Diagnostics;

public sealed class NameRangesTests
{
    [Fact]
    public void List_Few_AreListedInTheOrderOfTheirNumbers() =>
        Assert.Equal("a-2, a-3, a-10", NameRanges.List(["a-10", "a-3", "a-2", "a-3"]));

    [Theory]
    [InlineData("nfs-1.example:/export/sessions-alpha-{0..107}")]
    [InlineData("orders-{0..107}-{0..1}")]
    [InlineData("zk-{0..8}, zk-{0..8}-log")]
    [InlineData("a, a-{0..11}, a-13, a-{15..16}")]
    public void List_Many_AreRanges(string ranges) =>
        Assert.Equal(ranges, NameRanges.List(ranges.Split(", ").SelectMany(NameRanges.Expand).Reverse()));

    [Fact]
    public void Join_AnyNames_StandForExactlyTheseNames()
    {
        string[] parts = ["0", "1", "2", "3", "10", "01", "log", ""];
        var random = new Random(1);
        for (var run = 0; run < 200; run++)
        {
            var names = Enumerable.Range(0, random.Next(60))
                .Select(_ => string.Join('-', random.GetItems(parts, random.Next(1, 4)))).ToHashSet();

            Assert.Equal(names.Order(), NameRanges.Join(names).SelectMany(NameRanges.Expand).Order());
        }
    }

    [Fact]
    public void Refusals_OfManyDeletedVolumes_AreOneErrorWithTenRows()
    {
        var faults = Enumerable.Range(0, 108)
            .Select(shard => ($"a-{shard}", new VolumeFault(VolumeFaultKind.PvcTerminating, $"data-a-{shard}", "pv")));

        var refusal = Assert.Single(VolumeFault.Refusals("a", [.. faults]));

        Assert.EndsWith("  a-9: PVC data-a-9 is being deleted\n  and 98 more\n", refusal.Text);
        Assert.Contains("kubectl patch pv", refusal.Remedy);
    }
}
