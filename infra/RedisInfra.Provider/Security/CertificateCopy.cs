using System.Collections.Immutable;
using Pulumi.Experimental;
using RedisInfra.Contract.Documents;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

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

        return Document.Write(new StoredCertificate(TextOf(spec), copy));
    }

    /// <exception cref="Redis.Diagnostics.DiagnosticException">The copy is unreadable.</exception>
    public static PropertyBag Read(string copy, KubernetesSettings settings)
    {
        var stored = Document.Read<StoredCertificate>(copy).OrRefuse(
            settings.AddressOf("Secret", GeneratedValues.Role).DisplayName, "The copy of the certificate",
            "restore this Secret from a backup, or see "
                + Docs.Link("docs/runbooks/lost-state.md#where-the-passwords-come-from"))!;
        return stored.Outputs.ToImmutableDictionary(output => output.Key, output => new PropertyValue(output.Value))
            .SetItem(Declared, new(stored.Declared));
    }

    /// <summary>
    /// Whether the outputs were read from a stored copy, and its certificate has the declared names and lifetime.
    /// </summary>
    public static bool Fits(GeneratedCertificateSpec spec, PropertyBag outputs) =>
        outputs.Text(Declared) == TextOf(spec);

    private static string TextOf(GeneratedCertificateSpec spec) =>
        string.Join(' ', [spec.ValidityDays, .. spec.Names.Cast<object>()]);

    private sealed record StoredCertificate(string Declared, IReadOnlyDictionary<string, string> Outputs) : IDocument;
}
