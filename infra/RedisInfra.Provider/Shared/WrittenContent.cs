using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using RedisInfra.Contract.Documents;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// The annotation that records what our provider has written to an object. Such an object has no manifest in Pulumi's
/// state, so an observation compares it with this record. The resource that has written the object must write it again
/// whenever <see cref="IsEdited"/> is true, because status promises that.
/// </summary>
internal static class WrittenContent
{
    public const string Annotation = DeclaredObject.WrittenAnnotation;

    /// <summary>Annotations are shown where the data of a Secret is hidden, so each guess has to be slow.</summary>
    private const int DigestIterations = 50_000;
    private const int DigestBytes = 16;

    /// <summary>A run writes and observes the same content many times, and pays for each digest once.</summary>
    private static readonly ConcurrentDictionary<(string Address, string Content), string> s_digests = new();

    /// <summary>A copy of the manifest, with the record if it is of a kind that observations compare.</summary>
    public static JsonObject On(JsonObject manifest)
    {
        var copy = JsonNode.Parse(manifest.ToJsonString())!.AsObject();
        var kind = copy.Kind();
        // An immutable Secret can't be edited, and observations only read the metadata of the agent's large Secret.
        if (kind == Kinds.Secret && (bool?)copy["immutable"] is not true)
        {
            var data = copy["data"] as JsonObject ?? [];
            string[] keys = [.. data.Select(entry => entry.Key).Order(StringComparer.Ordinal)];
            Annotate(copy, new Written(AddressOf(copy), Spec: null, keys, DigestOf(copy, keys)));
        }
        else if ((kind == Kinds.Service || Kinds.IsOptional(kind)) && copy["spec"] is JsonObject spec)
        {
            // Nobody can edit a cluster IP, but a Service that is restored from a backup gets another one.
            var editable = spec.DeepClone().AsObject();
            editable.Remove("clusterIP");
            RecordSpec(copy, editable);
        }

        return copy;
    }

    /// <summary>Records the fields that the spec must keep. A field with the value null must stay absent.</summary>
    public static void RecordSpec(JsonObject manifest, JsonObject spec) =>
        Annotate(manifest, new Written(AddressOf(manifest), spec, Keys: null, Digest: null));

    /// <summary>Whether a recorded field was changed or removed. False for an object without a record.</summary>
    public static bool IsEdited(JsonObject found)
    {
        if (Read(found) is not { } written)
            return false;
        if (written.Spec is { } spec)
        {
            // An additional label changes what a selector means, so a selector must be equal.
            var hasSameSelector = JsonNode.DeepEquals(spec["selector"], found["spec"]?["selector"]);
            return !hasSameSelector || !Contains(found["spec"], spec);
        }

        if (written.Keys is not { } keys)
            return true;

        // Whoever changes or removes a value takes it away from our provider. Only then is the slow digest needed.
        var owners = new FieldOwners(found.Metadata().ManagedFields ?? []);
        var isUntouched = keys.All(key => owners.IsOwnedByProvider($"data.{key}"));
        return !isUntouched && written.Digest != DigestOf(found, keys);
    }

    /// <summary>The recorded spec as a manifest; null if none is recorded.</summary>
    public static AppliedObject? ManifestOf(JsonObject found)
    {
        if (Read(found)?.Spec is not { } spec)
            return null;
        var manifest = new JsonObject { ["spec"] = spec.DeepClone() };
        return new AppliedObject(manifest, manifest);
    }

    private static void Annotate(JsonObject manifest, Written written)
    {
        var annotations = manifest["metadata"]!["annotations"] ??= new JsonObject();
        annotations[Annotation] = Document.Write(written);
    }

    /// <summary>An unreadable record has no content, so the object counts as edited.</summary>
    private static Written? Read(JsonObject found)
    {
        var stored = Document.Read<Written>((string?)found["metadata"]?["annotations"]?[Annotation]);
        if (stored.Flaw is not null)
            return new Written(AddressOf(found), Spec: null, Keys: null, Digest: null);

        // A copy under another name has the annotation, too, but no resource writes that copy.
        return stored.Value?.Address == AddressOf(found) ? stored.Value : null;
    }

    /// <summary>Whether a live value has all that was written. It may have more, such as defaults.</summary>
    private static bool Contains(JsonNode? live, JsonNode? written) => written switch
    {
        JsonObject fields => fields.All(entry => Contains((live as JsonObject)?[entry.Key], entry.Value)),
        JsonArray items => items.All(item => live is JsonArray list && list.Any(other => Contains(other, item))),
        _ => JsonNode.DeepEquals(live, written),
    };

    private static string DigestOf(JsonObject secret, IEnumerable<string> keys)
    {
        var content = string.Concat(keys.Select(key => $"{key}\0{secret["data"]?[key]}\0"));
        return s_digests.GetOrAdd((AddressOf(secret), content), key => Digest(key.Address, key.Content));
    }

    /// <summary>The salt is the address, so that writing the same content again changes nothing.</summary>
    private static string Digest(string address, string content)
    {
        var salt = SHA256.HashData(Encoding.UTF8.GetBytes(address));
        var digest = Rfc2898DeriveBytes.Pbkdf2(content, salt, DigestIterations, HashAlgorithmName.SHA256, DigestBytes);
        return Convert.ToHexStringLower(digest);
    }

    private static string AddressOf(JsonObject value) => $"{value.Namespace()}/{value.Name()}";

    /// <summary>Either a spec, or the keys of a Secret with the digest of their values.</summary>
    private sealed record Written(string Address, JsonObject? Spec, string[]? Keys, string? Digest) : IDocument;
}
