using System.Collections.Immutable;
using Pulumi.Experimental;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Shared;

public class InputValuesTests
{
    private static readonly Sample s_sample = new("cache", null, 9_000_000_000_000_000, [], DayOfWeek.Monday)
    {
        Labels = ImmutableDictionary<string, string>.Empty.Add("App.Name", ""),
    };

    [Fact]
    public void Write_Record_IsAMapWithoutNullsAndComputedProperties()
    {
        Assert.True(InputValues.Write(s_sample).TryGetMap(out var map));

        Assert.Equal(["bytes", "day", "hosts", "labels", "name"], map.Keys.Order(StringComparer.Ordinal));
        Assert.Equal("monday", map.Text("day"));
    }

    [Fact]
    public void Read_WrittenRecord_IsTheSame()
    {
        var read = Bags.Of(("spec", InputValues.Write(s_sample).WithSecret(true))).Require<Sample>("Spec");

        Assert.Equal(s_sample, read with { Hosts = s_sample.Hosts, Labels = s_sample.Labels });
        Assert.Empty(read.Hosts);
        Assert.Equal(s_sample.Labels, read.Labels);
    }

    [Fact]
    public void Read_PartlyUnknown_IsNull() =>
        Assert.Null(Bags.Of(("spec", Bags.Map(("name", PropertyValue.Computed)))).Read<Sample>("spec"));

    [Fact]
    public void ReadKnown_PartlyUnknown_LeavesOutOnlyWhatIsUnknown()
    {
        var inputs = Bags.Declare(s_sample).WithSpec("note", PropertyValue.Computed)
            .WithSpec("hosts", Bags.List(PropertyValue.Computed, new("known")))
            .WithSpec("labels", Bags.Map(("a", PropertyValue.Computed), ("b", new("known"))));

        var read = inputs.ReadKnown<Sample>("spec")!;

        Assert.Equal(("cache", null), (read.Name, read.Note));
        Assert.Equal("known", Assert.Single(read.Hosts));
        Assert.Equal("b", Assert.Single(read.Labels).Key);
    }

    [Theory]
    [InlineData("bytes", "s3cret")]
    [InlineData("day", "s3cret")]
    [InlineData("name", null)]
    public void Read_Malformed_IsRefusedWithoutTheValue(string property, string? value)
    {
        Assert.True(InputValues.Write(s_sample).TryGetMap(out var map));
        var spec = new PropertyValue(map.SetItem(property, value is null ? PropertyValue.Null : new(value)));

        var refusal = Assert.Throws<DiagnosticException>(() => Bags.Of(("spec", spec)).Read<Sample>("spec"));

        Assert.Contains("RI3103", refusal.Message, StringComparison.Ordinal);
        Assert.Contains(property, refusal.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("s3cret", refusal.Message, StringComparison.Ordinal);
    }

    private sealed record Sample(string Name, string? Note, long Bytes, ImmutableArray<string> Hosts, DayOfWeek Day)
    {
        public ImmutableDictionary<string, string> Labels { get; init; } = ImmutableDictionary<string, string>.Empty;

        public IEnumerable<string> Names => [Name];
    }
}
