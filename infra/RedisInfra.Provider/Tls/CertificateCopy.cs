using System.Collections.Immutable;
using System.Text.Json;
using Pulumi.Experimental;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tls;

/// <summary>The outputs of a ServerCertificate as one text, for the generated values of its deployment.</summary>
internal static class CertificateCopy
{
    public const string Key = "certificate";

    private const string Declared = "declared";

    private static readonly string[] s_outputs =
        ["revision", .. ObjectSchema.Of<Components.ServerCertificate>().Outputs];

    public static string Of(ServerCertificateInputs inputs, PropertyBag outputs) => JsonSerializer.Serialize(
        s_outputs.Where(name => outputs.Text(name) is not null).ToDictionary(name => name, name => outputs.Text(name))
            .Append(new(Declared, TextOf(inputs))).ToDictionary());

    public static PropertyBag Read(string copy) => JsonSerializer.Deserialize<Dictionary<string, string>>(copy)!
        .ToImmutableDictionary(output => output.Key, output => new PropertyValue(output.Value));

    /// <summary>Whether these outputs are from a copy, whose certificate has the declared names and lifetime.</summary>
    public static bool Fits(ServerCertificateInputs inputs, PropertyBag outputs) =>
        outputs.Text(Declared) == TextOf(inputs);

    private static string TextOf(ServerCertificateInputs inputs) =>
        string.Join(' ', [inputs.ValidityDays, .. inputs.Names.Cast<object>()]);
}
