using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Tests.Diagnostics;

public sealed class ExcerptTests
{
    private const int Shards = 108;
    private static readonly DiagnosticDescriptor s_full = new("RI9999", "It is full.", "", "Add memory.");

    [Fact]
    public void Message_SameErrorAt108Servers_IsOneErrorThatNamesSome()
    {
        var refusal = new DiagnosticException(Many(i => s_full.At($"server a-{i} at 10.0.0.{i}:6379", Uses(i))));

        Assert.Equal(
            "RI9999 server a-0 at 10.0.0.0:6379: It uses 0 bytes. Add memory. The same was found 107 more times, for "
                + "a-1, a-2, a-3, a-4, a-5, a-6 and 101 more.",
            refusal.Message);
        Assert.Equal(Shards, refusal.Diagnostics.Count);
    }

    [Fact]
    public void Merge_ServersThatOnlyTheTextNames_AreNamed() => Assert.EndsWith(
        "for a-1, a-2, a-3, a-4, a-5, a-6 and 101 more.",
        Assert.Single(Excerpt.Merge(Many(i => s_full.At("pool", $"a-{i} has {i + 2} keys.")))).Remedy);

    [Fact]
    public void Merge_TenFindings_AreLeftAsTheyAre()
    {
        var findings = Many(i => s_full.At($"server a-{i}"))[..Excerpt.MaxRows];

        Assert.Equal(findings, Excerpt.Merge(findings));
    }

    [Fact]
    public void Merge_OneServerWithAnotherReason_KeepsThatReason()
    {
        var merged = Excerpt.Merge(Many(i => s_full.At($"server a-{i}", i == 77 ? "It is loading." : Uses(i))));

        Assert.Equal(["server a-0", "server a-77"], merged.Select(finding => finding.Where));
        Assert.Contains("106 more times", merged.First().Remedy);
        Assert.Equal(s_full.Remedy, merged.Last().Remedy);
    }

    [Fact]
    public void Merge_AnotherWordingAtEachServer_KeepsTen()
    {
        var merged = Excerpt.Merge(Many(i => s_full.At($"server a-{i}", $"It has the key k{new string('x', i)}.")));

        Assert.Equal(Excerpt.MaxRows, merged.Count());
        Assert.Contains("98 more times", merged.Last().Remedy);
    }

    [Fact]
    public void Merge_ConsentCodesOfOnlyDigits_AreAllKept()
    {
        var findings = Many(i => s_full.At($"server a-{i}", remedy: $"Allow change-{i:D8}."));

        Assert.Equal(findings, Excerpt.Merge(findings));
    }

    [Fact]
    public void Merge_DifferentSettings_AreAllKept()
    {
        var findings = Many(i => s_full.At("file") with { Argument = $"key{new string('x', i)}" });

        Assert.Equal(findings, Excerpt.Merge(findings));
    }

    [Fact]
    public void Merge_OneErrorAmongWarnings_IsKept()
    {
        var findings = Many(i => s_full.At($"a-{i}") with { Severity = i == 50 ? Severity.Error : Severity.Warning });

        Assert.Equal([Severity.Warning, Severity.Error], Excerpt.Merge(findings).Select(finding => finding.Severity));
    }

    [Fact]
    public void Lines_108Lines_AreTenAndACount() => Assert.Equal(
        ["9", "and 98 more"], Excerpt.Lines(Enumerable.Range(0, Shards).Select(i => $"{i}")).Skip(9));

    private static string Uses(int shard) => $"It uses {Amounts.Count(shard * 999)} bytes.";

    private static Diagnostic[] Many(Func<int, Diagnostic> create) => [.. Enumerable.Range(0, Shards).Select(create)];
}
