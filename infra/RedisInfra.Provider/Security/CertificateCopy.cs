using System.Collections.Immutable;
using System.Text.Json;
using Pulumi.Experimental;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Security;

/// <summary>
/// The outputs of a GeneratedCertificate as one string, which is stored in the deployment's Secret NAME-generated.
/// </summary>
internal static class CertificateCopy
{
    public const string Key = "certificate";

    /// <summary>The output with the revision for which the CA was created.</summary>
    public const string Revision = "revision";

    /// <summary>The output with the revision for which the next CA was created.</summary>
    public const string NextRevision = "nextRevision";

    private const string Declared = "declared";

    private static readonly string[] s_outputs =
        [Revision, NextRevision, .. ObjectSchema.For<Components.GeneratedCertificate>().Outputs];

    public static string Serialize(GeneratedCertificateSpec spec, PropertyBag outputs)
    {
        var copy = new Dictionary<string, string>();
        foreach (var name in s_outputs)
        {
            if (outputs.Text(name) is { } value)
                copy.Add(name, value);
        }

        copy.Add(Declared, TextOf(spec));
        return JsonSerializer.Serialize(copy);
    }

    public static PropertyBag Read(string copy) => JsonSerializer.Deserialize<Dictionary<string, string>>(copy)!
        .ToImmutableDictionary(output => output.Key, output => new PropertyValue(output.Value));

    /// <summary>
    /// Whether the outputs were read from a stored copy, and its certificate has the declared names and lifetime.
    /// </summary>
    public static bool Fits(GeneratedCertificateSpec spec, PropertyBag outputs) =>
        outputs.Text(Declared) == TextOf(spec);

    private static string TextOf(GeneratedCertificateSpec spec) =>
        string.Join(' ', [spec.ValidityDays, .. spec.Names.Cast<object>()]);
}
