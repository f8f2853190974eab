using System.Text.Json;
using RedisInfra.Model.Shared;

namespace RedisInfra.Model.Tests.Shared;

public class SecretTextTests
{
    private const string Secret = "p4ss\"w\\o&r/d+\n";

    public static TheoryData<string> Notations { get; } = new(
        Secret, JsonSerializer.Serialize(Secret), JsonSerializer.Serialize(JsonSerializer.Serialize(Secret)),
        // Go writes a lower-case "&".
        "p4ss\\\"w\\\\o\\u0026r/d+\\n", Uri.EscapeDataString(Secret));

    [Theory]
    [MemberData(nameof(Notations))]
    public void Pattern_AnyNotation_Matches(string quoted)
    {
        var rest = SecretText.Pattern(Secret).Replace($"before {quoted} after", SecretText.Mark);

        Assert.Matches("^before [\\\\\"u02]*\\[secret\\][\\\\\"u02]* after$", rest);
    }

    [Fact]
    public void Pattern_OtherText_DoesNotMatch() => Assert.DoesNotMatch(SecretText.Pattern("p4ss.word"), "p4ss-word");
}
