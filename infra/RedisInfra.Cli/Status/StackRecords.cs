using System.Collections.Immutable;
using RedisInfra.Cli.Deployed;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Status;

/// <summary>All deployments in a stack's state.</summary>
internal sealed record StackRecords(IReadOnlyList<DeployedComponent> Deployments)
{
    /// <summary>The pods of all deployments with Redis or ZooKeeper.</summary>
    public ImmutableArray<DeployedPods> ServerPods { get; init; } = [];

    public ImmutableArray<DeployedBackups> Backups { get; init; } = [];

    /// <summary>Where each deployment is, by its name.</summary>
    public IEnumerable<(string Name, PodLocation Location)> Locations { get; init; } = [];

    /// <summary>
    /// Whether any deployment names no kubeconfig and no context, and so uses the user's current context.
    /// </summary>
    public bool UsesCurrentContext =>
        Deployments.Any(deployment => deployment.Location is { Kubeconfig: null, Context: null });

    /// <summary>Finds the deployments among a state's resources.</summary>
    public static StackRecords From(IReadOnlyCollection<StateResource> resources)
    {
        return new(DeployedComponent.AllIn(resources))
        {
            ServerPods = [.. resources.Select(DeployedPods.From).OfType<DeployedPods>()],
            Locations = LocationsIn(resources).GroupBy(WithoutDetails).Select(PreferWithIdentity),
            Backups = [.. resources.Select(DeployedBackups.From).OfType<DeployedBackups>()],
        };

        static (string, PodLocation) WithoutDetails((string Name, PodLocation Location) entry) =>
            (entry.Name, entry.Location with { CaSecret = null, Identity = null });

        static (string, PodLocation) PreferWithIdentity(IEnumerable<(string Name, PodLocation Location)> entries) =>
            entries.MaxBy(entry => entry.Location.Identity is not null);
    }

    /// <exception cref="DiagnosticException">The stack has no single deployment with this name.</exception>
    public DeployedComponent Find(string name)
    {
        if (Deployments.Where(deployment => deployment.Name == name).ToList() is [var only])
            return only;
        throw new DiagnosticException(CommandLineErrors.UnknownName.At(
            name, DescribeUnknown(name, [.. Deployments.Select(deployment => deployment.Name)]),
            remedy: "Correct the name, or select another stack with --stack."));
    }

    /// <summary>Says why a name chooses none of a stack's deployments, and which name may have been meant.</summary>
    public static string DescribeUnknown(string name, IReadOnlyCollection<string> known)
    {
        if (known.Contains(name))
            return "The stack has several deployments with this name.";
        var hint = Spelling.Nearest(name, known) is { } meant
            ? $"Did you mean \"{meant}\"?"
            : $"It has {Amounts.List(known.DefaultIfEmpty("none"))}.";
        return $"The stack has no deployment \"{name}\". {hint}";
    }

    /// <summary>The deployment and the location of each resource. A deployment has many such resources.</summary>
    private static IEnumerable<(string Name, PodLocation Location)> LocationsIn(IEnumerable<StateResource> resources)
    {
        foreach (var kubernetes in resources.Select(resource => resource.Inputs["kubernetes"]))
        {
            if (PodLocation.Read(kubernetes) is { } location && (string?)kubernetes!["deployment"] is { } name)
                yield return (name, location);
        }
    }
}
