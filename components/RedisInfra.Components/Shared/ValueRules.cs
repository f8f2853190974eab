using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Contract.Rollout;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components;

/// <summary>The rules for arguments that several components have.</summary>
internal static class ValueRules
{
    private const long Mebibyte = 1 << 20;

    /// <summary>A larger number without a unit is much more likely to lack its "m" than to be meant.</summary>
    private const int MaxPlainCores = 64;

    /// <param name="name">The name of the component.</param>
    /// <param name="workload">The longest name among its workloads.</param>
    /// <param name="violations">Receives the findings.</param>
    public static void ComponentName(string name, string workload, Violations violations)
    {
        if (!Naming.IsServiceName(name))
        {
            violations.AddInvalidName(
                argument: null, name,
                "The name of a Service has only lower-case letters, digits and inner hyphens, and starts with a "
                + "letter.");
        }

        DerivedName(argument: null, "StatefulSet", workload, Naming.MaxStatefulSetLength, violations);
    }

    /// <summary>Checks the length of an object's name, which is derived from the name of the component.</summary>
    /// <param name="argument">The argument that needs the object; null if the component always does.</param>
    /// <param name="kind">The kind of the object.</param>
    /// <param name="name">The name of the object.</param>
    /// <param name="maxLength">The longest name with which the names and labels of its pods are valid.</param>
    /// <param name="violations">Receives the finding.</param>
    public static void DerivedName(string? argument, string kind, string name, int maxLength, Violations violations)
    {
        if (name.Length <= maxLength)
            return;
        violations.Add(
            ArgumentErrors.InvalidValue, argument, $"The name of the {kind} \"{name}\" has {name.Length} characters.",
            $"The limit is {maxLength}, because Kubernetes puts the name into labels.",
            $"Shorten the name by {Amounts.Count(name.Length - maxLength, "character")}.");
    }

    public static void AllowDataLoss(string field, IEnumerable<string> words, Violations violations)
    {
        foreach (var word in Consent.Invalid(words))
        {
            violations.AddMalformed(
                field, word, "a consent code",
                "Remove this value, and run a preview. If the change would lose data, the refusal names its code. See "
                + Docs.Link("docs/reference/changes.md#allow-a-change."));
        }
    }

    public static void Namespace(string field, string value, Violations violations)
    {
        if (!Naming.IsLabel(value))
        {
            violations.AddInvalidName(
                field, value, "The name of a namespace has up to 63 lower-case letters, digits and inner hyphens.",
                "Name an existing namespace.");
        }
    }

    /// <summary>Checks labels of objects (Kubernetes, "Labels and Selectors").</summary>
    public static void Labels(string field, ImmutableDictionary<string, string> labels, Violations violations)
    {
        foreach (var (key, value) in labels.OrderBy(label => label.Key, StringComparer.Ordinal))
        {
            if (IsLabelText(key[(key.LastIndexOf('/') + 1)..]) && (value.Length == 0 || IsLabelText(value)))
                continue;
            violations.Add(
                ArgumentErrors.InvalidValue, field, $"The label \"{key}\" with the value \"{value}\" isn't valid.",
                remedy: $"Use up to {Naming.MaxLabelLength} letters, digits, and inner hyphens, dots and underscores.");
        }
    }

    public static void Image(string field, Input<string>? image, Violations violations) =>
        violations.Check(image, value => RequirePinnedImage(field, value, violations));

    public static void RequirePinnedImage(string field, string image, Violations violations)
    {
        if (!IsPinned(image))
        {
            violations.Add(
                ArgumentErrors.InvalidValue, field,
                $"The image \"{image}\" has no tag, or the tag \"latest\".",
                cause: "Nodes could run different versions.",
                remedy: "Use an exact tag or a digest.");
        }
    }

    /// <summary>Whether the image has a digest, or a tag other than latest.</summary>
    public static bool IsPinned(string image)
    {
        if (image.Contains("@sha256:", StringComparison.Ordinal))
            return true;
        var tag = image[(image.LastIndexOf('/') + 1)..].Split(':', 2);
        return tag.Length == 2 && tag[0].Length > 0 && tag[1].Length > 0 && tag[1] != "latest";
    }

    /// <summary>Checks the amounts of a container. <paramref name="who"/> names its process in messages.</summary>
    public static void Resources(
        string field, string who, int minMebibytes, RedisResourcesArgs resources, Violations violations)
    {
        Size($"{field}.Memory", who, minMebibytes, resources.Memory, violations);
        violations.Check(resources.Cpu, cpu => Cores($"{field}.Cpu", cpu, violations));
        violations.Check(resources.CpuLimit, cpu => Cores($"{field}.CpuLimit", cpu, violations));
    }

    /// <summary>Checks an amount of memory or disk space. <paramref name="who"/> names what needs it.</summary>
    public static void Size(string field, string who, int minMebibytes, Input<string>? size, Violations violations) =>
        violations.Check(size, value =>
        {
            if (Quantity.BytesOf(value) is not { } bytes)
            {
                violations.AddMalformed(field, value, "a size", "Write it like 512Mi or 2Gi.");
            }
            else if (bytes < minMebibytes * Mebibyte)
            {
                var hint = value.EndsWith('m') ? " Write the unit as in 512Mi, because 512m is half a byte." : "";
                violations.Add(
                    ArgumentErrors.InvalidValue, field, $"The amount {value} is too small for {who}.",
                    remedy: $"Use {minMebibytes}Mi or more.{hint}");
            }
        });

    /// <summary>Kubernetes would accept 2Gi or 500M as a number of cores, and never find a node for the pod.</summary>
    private static void Cores(string field, string value, Violations violations)
    {
        var isPositive = Quantity.TryParse(value, out var cores) && cores.Value > 0;
        var hasOtherUnit = value is [.., not 'm' and var last] && char.IsLetter(last);
        if (!isPositive || hasOtherUnit)
        {
            violations.AddMalformed(field, value, "a positive number of cores", "Write it like 250m or 1.5.");
        }
        else if (cores?.Value > MaxPlainCores && value.All(char.IsAsciiDigit))
        {
            violations.Add(
                ArgumentErrors.InvalidValue, field, $"The value {value} means {value} cores.",
                remedy: $"Write {value}m, or {value}000m if you need that many cores.");
        }
    }

    private static bool IsLabelText(string text) =>
        text.Length is > 0 and <= Naming.MaxLabelLength
        && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.')
        && char.IsAsciiLetterOrDigit(text[0]) && char.IsAsciiLetterOrDigit(text[^1]);
}
