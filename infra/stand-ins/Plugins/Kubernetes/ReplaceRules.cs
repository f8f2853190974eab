using System.Collections.Immutable;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>
/// Finds changes that need a replacement. The API refuses to change most of these fields in place. A ConfigMap or a
/// Secret with other content is replaced as in the official provider (v4), so that pods that mount it are rolled,
/// unless the provider is configured otherwise.
/// </summary>
internal sealed record ReplaceRules(bool ConfigMapMutable = false, bool SecretMutable = false)
{
    /// <summary>
    /// Fields of one kind: everything below <paramref name="Fields"/>, except what is below <paramref name="Except"/>.
    /// </summary>
    private sealed record Rule(ImmutableArray<string> Fields, params ImmutableArray<string> Except);

    private static readonly ImmutableArray<string> s_identity = ["metadata.name", "metadata.namespace"];

    private static readonly ImmutableDictionary<string, Rule> s_rules = new Dictionary<string, Rule>
    {
        ["apps/Deployment"] = new(["spec.selector"]),
        ["apps/StatefulSet"] = new(
            ["spec"], "spec.replicas", "spec.template", "spec.updateStrategy", "spec.minReadySeconds", "spec.ordinals",
            "spec.persistentVolumeClaimRetentionPolicy"),
        ["/PersistentVolume"] = new(
            ["spec"], "spec.accessModes", "spec.capacity", "spec.claimRef", "spec.mountOptions", "spec.nodeAffinity",
            "spec.persistentVolumeReclaimPolicy", "spec.storageClassName", "spec.volumeAttributesClassName",
            "spec.volumeMode"),
        ["/PersistentVolumeClaim"] = new(["spec"], "spec.resources", "spec.volumeAttributesClassName"),
        ["/Service"] = new(["spec.clusterIP"]),
    }.ToImmutableDictionary(StringComparer.Ordinal);

    public IEnumerable<FieldChange> Of(Bag old, Bag now, IEnumerable<FieldChange> changes)
    {
        var rule = RuleOf(old, now);
        return changes.Where(change =>
            s_identity.Concat(rule.Fields).Any(f => Covers(f, change)) && !rule.Except.Any(f => Covers(f, change)));
    }

    private Rule RuleOf(Bag old, Bag now)
    {
        var kind = now.Text("kind");
        var apiVersion = now.Text("apiVersion") ?? "v1";
        var group = apiVersion.Contains('/') ? apiVersion[..apiVersion.IndexOf('/')] : "";
        var immutable = now.Flag("immutable") == true || old.Flag("immutable") == true;
        return (group, kind) switch
        {
            ("", "ConfigMap") => new(Content(["data", "binaryData"], immutable || !ConfigMapMutable, old)),
            ("", "Secret") => new(Content(["data", "stringData"], immutable || !SecretMutable, old).Add("type")),
            _ => s_rules.GetValueOrDefault($"{group}/{kind}") ?? new Rule([]),
        };
    }

    /// <summary>
    /// The fields whose change replaces the object. An immutable object can't become mutable again, either.
    /// </summary>
    private static ImmutableArray<string> Content(ImmutableArray<string> fields, bool replace, Bag old) =>
        [.. replace ? fields : [], .. old.Flag("immutable") == true ? (string[])["immutable"] : []];

    private static bool Covers(string field, FieldChange change) =>
        PropertyPath.IsUnder(change.Path, PropertyPath.Parse(field));
}
