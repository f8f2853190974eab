using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Previews;
using RedisInfra.Kubernetes;

namespace RedisInfra.Cli.Deploy;

/// <summary>The Kubernetes cluster that the configuration of a stack selects for an update.</summary>
/// <param name="Default">Where a deployment goes that names neither a cluster nor a namespace.</param>
/// <param name="Answers">False if a preview or a destroy continues without the cluster.</param>
internal sealed record UpdateCluster(Project Project, PodLocation Default, bool Answers)
{
    /// <param name="overrides">The values of <c>--config</c>, as KEY=VALUE. The stack file lacks them so far.</param>
    public static async Task<UpdateCluster> FindAsync(
        ClusterChooser chooser, StackRun run, string verb, bool yes, IEnumerable<string> overrides,
        CancellationToken cancellationToken)
    {
        var kubeconfig = await SettingAsync("kubernetes:kubeconfig");
        var context = await SettingAsync("kubernetes:context");
        var hasTerminal = !Console.IsInputRedirected && !Console.IsOutputRedirected;
        var request = new ClusterRequest(verb, kubeconfig, context, yes, MayAsk: hasTerminal, Terminal.Report)
        {
            ForgetsUnreachable = Environment.GetEnvironmentVariable("PULUMI_K8S_DELETE_UNREACHABLE") is "true" or "1",
            IsDevStackOfClone = run.Stack.IsDevStackOfClone,
        };
        var reached = await chooser.EnsureAsync(request, cancellationToken);
        var known = reached ?? await new KubeTarget(kubeconfig, context).TryResolveAsync(cancellationToken);
        PulumiSdk.Current.RequireFitFor(known);
        var @namespace = await SettingAsync("kubernetes:namespace") ?? known?.Namespace ?? Target.Unknown;
        return new(run.Stack.Project, new PodLocation(@namespace, context, kubeconfig), Answers: reached is not null);

        async Task<string?> SettingAsync(string key)
        {
            var given = overrides.LastOrDefault(pair => pair.StartsWith($"{key}=", StringComparison.Ordinal));
            var value = given?.Split('=', 2)[1] ?? await run.SettingAsync(key, cancellationToken);
            return string.IsNullOrWhiteSpace(value) ? null : value;
        }
    }

    /// <summary>Names the contexts and namespaces of a preview's deployments; "" if the program has failed.</summary>
    public Task<string> DescribeAsync(PreviewDocument preview, CancellationToken cancellationToken)
    {
        var declaresNothing = preview.Steps.All(step => step.Type == PlannedStep.StackType);
        if (declaresNothing && preview.Messages.Any(message => message.IsError))
            return Task.FromResult("");

        // A user's program may give a deployment another kubeconfig than the stack has.
        var secretKubeconfig = Project.RunsOwnProgram ? Default.Kubeconfig : null;
        return DescribeAsync([.. PreviewLocations.In(preview, secretKubeconfig)], cancellationToken);
    }

    /// <summary>Names the contexts and namespaces in the state, for a command that runs no preview.</summary>
    public Task<string> DescribeAsync(JsonNode state, CancellationToken cancellationToken)
    {
        var resources = StateResource.AllIn(state);
        var isReadable = !resources.Any(resource => resource.HasEncryptedLocation);
        var locations = isReadable ? DeployedComponent.AllIn(resources).Select(found => found.Location) : [];
        return DescribeAsync([.. locations.OfType<PodLocation>()], cancellationToken);
    }

    private async Task<string> DescribeAsync(PodLocation[] locations, CancellationToken cancellationToken) =>
        locations.Length > 0
            ? await Target.DescribeAsync(locations, cancellationToken)
            : $"{await Target.ResolveAsync(Default, cancellationToken)}, unless a deployment names its own";
}
