using RedisInfra.Cli.Common;
using RedisInfra.Kubernetes;
using Spectre.Console;

namespace RedisInfra.Cli.Deployed;

/// <summary>The context and the namespace of a deployment, as previews, questions and status name them.</summary>
internal sealed record Target(string Context, string Namespace)
{
    public const string Unknown = "(unknown)";

    /// <summary>Only reads the kubeconfig, so it also names a cluster that doesn't answer.</summary>
    public static async Task<Target> ResolveAsync(PodLocation location, CancellationToken cancellationToken)
    {
        if (location.Context is { Length: > 0 } named)
            return new(named, location.Namespace);
        var current = await new KubeTarget(location.Kubeconfig).TryResolveAsync(cancellationToken);
        return new(current?.Name ?? Unknown, location.Namespace);
    }

    /// <summary>One line for each different target; empty if there is no location.</summary>
    public static async Task<string> DescribeAsync(
        IEnumerable<PodLocation?> locations, CancellationToken cancellationToken)
    {
        var targets = await Task.WhenAll(
            locations.OfType<PodLocation>().Distinct().Select(location => ResolveAsync(location, cancellationToken)));
        return string.Join('\n', targets.Distinct());
    }

    /// <summary>Says where a command works. Call it before the command shows its plan and asks.</summary>
    public static async Task ShowAsync(
        IAnsiConsole console, IEnumerable<PodLocation?> locations, CancellationToken cancellationToken) =>
        console.Write(new Prose(await DescribeAsync(locations, cancellationToken)));

    public override string ToString() => $"Kubernetes: context {Context}, namespace {Namespace}";
}
