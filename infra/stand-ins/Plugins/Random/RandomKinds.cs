using System.Numerics;
using System.Security.Cryptography;
using Pulumi.Experimental;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Random;

/// <summary>
/// Creates the values of the random kinds. Ids and names of outputs are those of the official provider.
/// </summary>
internal static class RandomKinds
{
    public const string PasswordType = "random:index/randomPassword:RandomPassword";
    public const string IdType = "random:index/randomId:RandomId";

    /// <summary>The id of a password: an id can't be a secret.</summary>
    private const string NoId = "none";

    public static (string Id, Bag Outputs) Create(string type, Bag inputs) => type switch
    {
        PasswordType => Password(inputs, RandomText.Create(TextRulesOf(inputs))),
        IdType => Id(inputs, RandomNumberGenerator.GetBytes(inputs.Integer("byteLength") ?? 0)),
        _ => throw new InvalidOperationException($"the stand-in has no random kind {type}"),
    };

    public static IEnumerable<(string Property, string Reason)> Check(string type, Bag inputs)
    {
        if (type == PasswordType)
        {
            var rules = TextRulesOf(inputs);
            if (Known(inputs, "length") && rules.Length < 1)
                yield return ("length", $"{rules.Length} is too short: at least 1");
            else if (Known(inputs, "length") && rules.Minimum > rules.Length)
                yield return ("length", $"{rules.Length} is shorter than the sum of the minimums, {rules.Minimum}");
            if (rules.Alphabet.Length == 0)
                yield return ("special", "no character class is left: allow lower, upper, numeric or special");
        }

        if (type == IdType && Known(inputs, "byteLength") && inputs.Integer("byteLength") is not >= 1)
            yield return ("byteLength", "needs at least 1 byte");
    }

    /// <summary>
    /// Imports an existing value: the id that is given is the value itself, as in the official provider.
    /// </summary>
    public static (string Id, Bag Inputs, Bag Outputs) Import(string type, string id)
    {
        switch (type)
        {
            case PasswordType:
                var inputs = Bag.Empty.Add("length", new(id.Length));
                return (NoId, inputs, Password(inputs, id).Outputs);
            case IdType:
                var parts = id.Split(',', 2);
                var bytes = Convert.FromBase64String(FromUrl(parts[^1]));
                inputs = Bag.Empty.Add("byteLength", new(bytes.Length));
                inputs = parts.Length == 2 ? inputs.Add("prefix", new(parts[0])) : inputs;
                return (parts[^1], inputs, Id(inputs, bytes).Outputs);
            default:
                throw new InvalidOperationException($"{type} can't be imported from \"{id}\"");
        }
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
    private static (string Id, Bag Outputs) Password(Bag inputs, string result)
    {
        var rules = TextRulesOf(inputs);
        return (NoId, inputs.SetItems(new Dictionary<string, PropertyValue>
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
        }));
    }

    private static (string Id, Bag Outputs) Id(Bag inputs, byte[] bytes)
    {
        var prefix = inputs.Text("prefix") ?? "";
        var standard = Convert.ToBase64String(bytes);
        var url = standard.TrimEnd('=').Replace('+', '-').Replace('/', '_');
        return (url, inputs.SetItems(new Dictionary<string, PropertyValue>
        {
            ["b64Std"] = new(prefix + standard),
            ["b64Url"] = new(prefix + url),
            ["hex"] = new(prefix + Convert.ToHexStringLower(bytes)),
            ["dec"] = new(prefix + new BigInteger(bytes, isUnsigned: true, isBigEndian: true)),
        }));
    }

    private static bool Known(Bag inputs, string name) => inputs.TryGetValue(name, out var value) && !value.IsComputed;

    private static string FromUrl(string text) =>
        text.Replace('-', '+').Replace('_', '/').PadRight((text.Length + 3) / 4 * 4, '=');
}
