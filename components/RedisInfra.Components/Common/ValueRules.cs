using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Model.Changes;

namespace RedisInfra.Components;

/// <summary>The rules for arguments that several components have.</summary>
internal static class ValueRules
{
    /// <param name="name">The name of the component.</param>
    /// <param name="workload">The longest name among its workloads.</param>
    /// <param name="found">Receives the findings.</param>
    public static void ComponentName(string name, string workload, Violations found)
    {
        if (!Naming.IsServiceName(name))
        {
            found.Add(
                "RI2001", $"the name is \"{name}\"",
                "a Service has only lower-case letters, digits and inner hyphens in its name, and starts with a letter",
                "Choose such a name");
        }

        if (workload.Length > Naming.MaxStatefulSetLength)
        {
            found.Add(
                "RI2002", $"the name of the StatefulSet \"{workload}\" has {workload.Length} characters",
                $"Kubernetes allows {Naming.MaxStatefulSetLength}, because its pods have it in a label",
                $"Shorten the name by {workload.Length - Naming.MaxStatefulSetLength}");
        }
    }

    public static void AllowDataLoss(string field, string? value, Violations found)
    {
        foreach (var word in Consent.Invalid(value ?? ""))
        {
            found.Add(
                "RI2080", $"{field} has \"{word}\"", $"that is neither the code of a change nor {Consent.Always}",
                "Remove it, and run a preview: if the change would lose data, the refusal names its code");
        }
    }

    public static void Namespace(string field, string value, Violations found)
    {
        if (!Naming.IsLabel(value))
        {
            found.Add(
                "RI2006", $"{field} = \"{value}\"",
                "a namespace has only lower-case letters, digits and inner hyphens, at most 63",
                "Name an existing namespace");
        }
    }

    /// <summary>Checks labels of objects (Kubernetes, "Labels and Selectors").</summary>
    public static void Labels(string field, ImmutableDictionary<string, string> labels, Violations found)
    {
        foreach (var (key, value) in labels.OrderBy(label => label.Key, StringComparer.Ordinal))
        {
            if (IsLabelText(key[(key.LastIndexOf('/') + 1)..]) && (value.Length == 0 || IsLabelText(value)))
                continue;
            found.Add(
                "RI2503", $"{field} has \"{key}\" = \"{value}\"",
                $"a label has at most {Naming.MaxLabelLength} letters, digits, and inner hyphens, dots and underscores",
                "Use only these characters");
        }
    }

    public static void Image(string field, Input<string>? image, Violations found) =>
        found.Check(image, value => Pinned(field, value, found));

    public static void Pinned(string field, string image, Violations found)
    {
        if (!IsPinned(image))
        {
            found.Add(
                "RI2007", $"{field} = \"{image}\"",
                "it has no tag or the tag \"latest\", so nodes may run different versions",
                "Give an exact tag or a digest");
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

    /// <param name="field">The name of the argument.</param>
    /// <param name="who">The process that needs the memory, for the message.</param>
    /// <param name="minMebibytes">The minimum.</param>
    /// <param name="memory">The declared memory.</param>
    /// <param name="found">Receives the findings.</param>
    public static void Memory(
        string field, string who, int minMebibytes, Input<Quantity>? memory, Violations found) =>
        found.Check(memory, value =>
        {
            if (value.CompareTo(Quantity.Mebibytes(minMebibytes)) < 0)
            {
                found.Add(
                    "RI2008", $"{field} = {value}", $"{who} needs at least {minMebibytes}Mi",
                    "Increase it, and write the unit as in 512Mi: 512m is half a byte");
            }
        });

    private static bool IsLabelText(string text) =>
        text.Length is > 0 and <= Naming.MaxLabelLength
        && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_' or '.')
        && char.IsAsciiLetterOrDigit(text[0]) && char.IsAsciiLetterOrDigit(text[^1]);
}
