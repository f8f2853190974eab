namespace RedisInfra.Components.Tests.Shared;

public sealed class QuantityTests
{
    [Theory]
    [InlineData("1Gi", "1073741824")]
    [InlineData("1.5Gi", "1610612736")]
    [InlineData("512Mi", "536870912")]
    [InlineData("2G", "2000000000")]
    [InlineData("250m", "0.25")]
    [InlineData("1E", "1000000000000000000")]
    [InlineData("1e3", "1000")]
    [InlineData("1E-1", "0.1")]
    [InlineData(".5", "0.5")]
    [InlineData("0", "0")]
    public void Parse_Quantity_HasItsValueAndText(string text, string value)
    {
        var quantity = Quantity.Parse(text);

        Assert.Equal(decimal.Parse(value, System.Globalization.CultureInfo.InvariantCulture), quantity.Value);
        Assert.Equal(text, quantity.ToString());
    }

    [Theory]
    [InlineData("")]
    [InlineData("Gi")]
    [InlineData("1GB")]
    [InlineData("1gi")]
    [InlineData("1 Gi")]
    [InlineData("-1Gi")]
    [InlineData("1.2.3")]
    [InlineData("9999999Ei")]
    [InlineData("1e99")]
    [InlineData("79228162514264337593543950335Ei")]
    public void TryParse_NoQuantity_IsFalse(string text) => Assert.False(Quantity.TryParse(text, out _));

    [Fact]
    public void Parse_NoQuantity_SaysHowToWriteIt() => Assert.Equal(
        "\"1GB\" isn't a Kubernetes quantity such as 512Mi, 1Gi or 250m.",
        Assert.Throws<FormatException>(() => Quantity.Parse("1GB")).Message);

    [Fact]
    public void BytesOf_Fraction_IsRoundedUp() => Assert.Equal(1, Quantity.BytesOf("1m"));

    [Theory]
    [InlineData("1Gi", "1024Mi", "1073741824", "1.0Gi", "1073741824e0")]
    [InlineData("1536Mi", "1.5Gi")]
    [InlineData("2G", "2000M", "2e9", "1953125Ki")]
    [InlineData("500m", "0.5", "500000u")]
    [InlineData("2", "2000m", "2.0")]
    [InlineData("1m", "1n")]
    [InlineData("0", "0Gi")]
    public void ToCanonicalString_SameAmount_IsTheSame(string canonical, params string[] others) =>
        Assert.All(others.Append(canonical), text => Assert.Equal(canonical, Quantity.Parse(text).ToCanonicalString()));
}
