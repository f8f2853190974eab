using System.Collections.Immutable;
using RedisInfra.Cli.Deployed;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Status;

/// <summary>All deployments in a stack's state, or in a namespace.</summary>
internal sealed record StackRecords(IReadOnlyList<DeployedComponent> All)
{
    /// <summary>The deployments that this version can read. The others must not hold up their repair.</summary>
    public IReadOnlyList<DeployedComponent> Deployments => [.. All.Where(deployment => deployment.FormatError is null)];

    /// <summary>The pods of all deployments with Redis or ZooKeeper.</summary>
    public ImmutableArray<DeployedPods> ServerPods { get; init; } = [];

    /// <summary>The namespace whose records were read; null for a stack.</summary>
    public string? Namespace { get; init; }

    /// <summary>Where the deployments were looked for, as the subject of a sentence.</summary>
    public string Source => Namespace is null ? "The stack" : $"The namespace {Namespace}";

    public IEnumerable<PodLocation?> Locations => Deployments.Select(deployment => deployment.Location);

    /// <summary>
    /// Whether a deployment of a stack names no kubeconfig and no context, and so uses the user's current context.
    /// </summary>
    public bool UsesCurrentContext =>
        Namespace is null && Deployments.Any(deployment => deployment.Location is { Kubeconfig: null, Context: null });

    /// <summary>Finds the deployments among a state's resources.</summary>
    /// <exception cref="DiagnosticException">An unreadable resource belongs to no known deployment.</exception>
    public static StackRecords From(IReadOnlyCollection<StateResource> resources)
    {
        var all = DeployedComponent.AllIn(resources);
        var unreadable = all.Where(deployment => deployment.FormatError is not null).ToList();
        var others = resources.Where(resource => !unreadable.Any(deployment => deployment.Owns(resource))).ToList();
        if (others.Find(resource => resource.FormatError is not null)?.FormatError is { } error)
            throw new DiagnosticException(error);
        return new(all) { ServerPods = [.. others.Select(DeployedPods.From).OfType<DeployedPods>()] };
    }

    /// <exception cref="DiagnosticException">The stack has no single readable deployment with this name.</exception>
    public DeployedComponent Find(string name)
    {
        var deployment = FindEvenIfUnreadable(name);
        return deployment.FormatError is { } error ? throw new DiagnosticException(error) : deployment;
    }

    /// <exception cref="DiagnosticException">The stack has no single deployment with this name.</exception>
    public DeployedComponent FindEvenIfUnreadable(string name)
    {
        if (All.Where(deployment => deployment.QualifiedName == name).ToList() is [var only])
            return only;
        var other = Namespace is null ? "stack with --stack" : "namespace";
        throw new DiagnosticException(CommandLineErrors.UnknownName.At(
            name, DescribeUnknown(name, [.. All.Select(deployment => deployment.QualifiedName)]),
            remedy: $"Correct the name, or select another {other}."));
    }

    /// <summary>The named deployment, or all deployments if the name is null.</summary>
    /// <inheritdoc cref="Find" path="/exception"/>
    public IReadOnlyList<DeployedComponent> Choose(string? name) => name is null ? All : [Find(name)];

    /// <summary>Says why a name chooses none of the deployments, and which name may have been meant.</summary>
    public string DescribeUnknown(string name, IReadOnlyCollection<string> known)
    {
        if (known.Where(qualified => qualified.Split('/')[^1] == name).ToList() is [_, _, ..] candidates)
            return $"The stack has several deployments with this name: {Amounts.List(candidates)}.";
        var hint = Spelling.Nearest(name, known) is { } meant
            ? $"Did you mean \"{meant}\"?"
            : $"It has {Amounts.List(known.DefaultIfEmpty("none"))}.";
        return $"{Source} has no deployment \"{name}\". {hint}";
    }
}
