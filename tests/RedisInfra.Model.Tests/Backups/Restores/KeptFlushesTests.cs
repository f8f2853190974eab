using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Backups.Restores;
using RedisInfra.Model.Rollout;
using static RedisInfra.Model.Tests.Backups.Restores.Flushes;

namespace RedisInfra.Model.Tests.Backups.Restores;

public sealed class KeptFlushesTests
{
    private static readonly ServerData s_emptyWithFlush =
        new ServerData.RedisServer("id", 0) { IsEmpty = true, IsSaved = true, Flushes = [At(0, 0)] };

    [Theory]
    [InlineData("", null, 0)]
    [InlineData("", "no room", 1)]
    [InlineData("other shard", null, 1)]
    public void LostWith_AStayingMemberHasAFlush_OnlyCountsAKeptAofOfTheSameShard(string id, string? whyNot, int lost)
    {
        var staying = At(1, 0) with { ReplicationId = id, WhyNotKept = whyNot };

        Assert.Equal(lost, KeptFlushes.LostWith(["leaves"], [("leaves", [At(0, 0)]), ("stays", [staying])]).Count);
    }

    [Fact]
    public void OfScaleIn_ConsentWasGiven_CoversLaterFlushesOfThatDatabaseOnly()
    {
        var code = Refusals("", "uid", At(0, 1)).Single().Split(' ').First(word => word.StartsWith("change-"));

        Assert.Empty(Refusals(code, "uid", At(60, 1), At(120, 1)));
        Assert.Contains("database 0", Assert.Single(Refusals(code, "uid", At(60, 1), At(120, 0))));
        Assert.Single(Refusals(code, "later pod", At(60, 1)));
        Assert.Empty(Refusals(Consent.Always, "uid", At(60, 0, 1)));
    }

    [Theory]
    [InlineData(false, true, false)]
    [InlineData(true, true, true)]
    [InlineData(false, false, true)]
    public void FindRisks_EmptyServerKeepsAFlush_IsARiskIfItsAofIsErased(bool isEphemeral, bool hasAof, bool isRisk)
    {
        var declared = new DeclaredServers { Limit = 1L << 30, Persists = true, HasAof = hasAof };
        var server = new RunningServer(new("a-0", isEphemeral, true, s_emptyWithFlush), Durability.Volume, 1L << 30, 0);

        var risks = DataRules.FindRisks("orders", declared, [server]);

        Assert.Equal(isRisk, risks.Any(risk => risk.Loss?.Contains("before a flush") is true));
    }

    [Fact]
    public void IsRemovable_EmptyServerKeepsAFlush_NeedsItsDrain()
    {
        var pod = new PodData("a-0", IsEphemeral: false, WasReady: true, s_emptyWithFlush);

        Assert.False(PodDeletion.IsRemovable(pod, isDrained: false));
        Assert.True(PodDeletion.IsRemovable(pod, isDrained: true));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void IsAllowed_EmptyEphemeralServerKeepsAFlush_NeedsConsent(bool hasConsent)
    {
        var pod = new PodData("a-0", IsEphemeral: true, WasReady: true, s_emptyWithFlush) { IsReady = true };

        Assert.Equal(hasConsent, PodDeletion.IsAllowed(Durability.None, pod with { IsLossAllowed = hasConsent }, []));
    }

    private static List<string> Refusals(string allowed, string uid, params NotedFlush[] flushes) =>
    [
        .. from entry in KeptFlushes.OfScaleIn("orders", KeptFlushes.LostWith(["a"], [("a", flushes)]), allowed, [uid])
           let refusal = entry.Consent.Refusal(entry.Risk)
           where refusal is not null
           select $"{refusal}",
    ];
}
