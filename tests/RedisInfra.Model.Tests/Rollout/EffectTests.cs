using RedisInfra.Model.Rollout;

namespace RedisInfra.Model.Tests.Rollout;

public sealed class EffectTests
{
    [Fact]
    public void In_MessageOfEachKind_IsItsFirstLine() => Assert.All(
        Enum.GetValues<EffectKind>(),
        kind => Assert.Equal(new Effect(kind, "keys move"), Effect.In($"{new Effect(kind, "keys move\n  a -> b")}")));

    [Fact]
    public void In_KindOfANewerVersion_IsUnknown() =>
        Assert.Equal(EffectKind.Unknown, Effect.In("keys expire [effect: expiry]")?.Kind);

    [Theory]
    [InlineData("RI4690 data-loss: unknown")]
    [InlineData("a key is called [effect: data] here")]
    public void In_OtherMessage_IsNone(string message) => Assert.Null(Effect.In(message));
}
