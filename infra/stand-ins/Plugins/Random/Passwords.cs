using Pulumi.Experimental;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Random;

/// <summary>RandomPassword, with the id and the outputs of the official provider.</summary>
internal static class Passwords
{
    public const string Type = "random:index/randomPassword:RandomPassword";

    /// <summary>The id of a password: an id can't be a secret.</summary>
    public const string Id = "none";

    public static Bag Create(Bag inputs) => Outputs(inputs, RandomText.Create(TextRulesOf(inputs)));

    public static IEnumerable<(string Property, string Reason)> Check(Bag inputs)
    {
        var rules = TextRulesOf(inputs);
        if (Known(inputs, "length") && rules.Length < 1)
            yield return ("length", $"{rules.Length} is too short: at least 1");
        else if (Known(inputs, "length") && rules.Minimum > rules.Length)
            yield return ("length", $"{rules.Length} is shorter than the sum of the minimums, {rules.Minimum}");
        if (rules.Alphabet.Length == 0)
            yield return ("special", "no character class is left: allow lower, upper, numeric or special");
    }

    private static TextRules TextRulesOf(Bag inputs) => new(
        inputs.Integer("length") ?? 0,
        inputs.Flag("lower") ?? true,
        inputs.Flag("upper") ?? true,
        inputs.Flag("numeric") ?? inputs.Flag("number") ?? true,
        inputs.Flag("special") ?? true,
        inputs.Integer("minLower") ?? 0,
        inputs.Integer("minUpper") ?? 0,
        inputs.Integer("minNumeric") ?? 0,
        inputs.Integer("minSpecial") ?? 0,
        inputs.Text("overrideSpecial"));

    // The official provider has a bcryptHash, too. It makes one itself for a state that has none.
    public static Bag Outputs(Bag inputs, string result)
    {
        var rules = TextRulesOf(inputs);
        return inputs.SetItems(new Dictionary<string, PropertyValue>
        {
            ["lower"] = new(rules.Lower),
            ["upper"] = new(rules.Upper),
            ["number"] = new(rules.Numeric),
            ["numeric"] = new(rules.Numeric),
            ["special"] = new(rules.Special),
            ["minLower"] = new(rules.MinLower),
            ["minUpper"] = new(rules.MinUpper),
            ["minNumeric"] = new(rules.MinNumeric),
            ["minSpecial"] = new(rules.MinSpecial),
            ["result"] = new PropertyValue(result).WithSecret(true),
        });
    }

    private static bool Known(Bag inputs, string name) => inputs.TryGetValue(name, out var value) && !value.IsComputed;
}
