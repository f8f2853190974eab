using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using Pulumi.Utilities;
using RedisInfra.Components;
using RedisInfra.Model.Diagnostics;
using RedisInfra.Stacks;
using RedisInfra.Stacks.Reading;

namespace RedisInfra.Provider.Construction;

/// <summary>Declares a component for a program in any language. Its inputs are the keys of a stack file.</summary>
internal static class ComponentFactory
{
    /// <summary>The input that selects the Kubernetes cluster. A stack file selects it for all deployments.</summary>
    public const string ClusterKey = "kubernetes";

    private const string Root = "args";

    /// <exception cref="DiagnosticException">The inputs have errors; contains all of them.</exception>
    public static async Task<ConstructResponse> ConstructAsync(ConstructRequest request)
    {
        var component = Component.All.FirstOrDefault(component => component.Token == request.Type)
            ?? throw new NotSupportedException($"the provider redisinfra has no component {request.Type}");
        var inputs = new ComponentInputs(Root, request.Inputs);
        var args = await ReadAsync(component, request, inputs);
        request.Options.DependsOn.Add(await inputs.SourcesOfPlainValuesAsync());
        var declared = component.Declare(request.Name, args, request.Options);

        var outputs = new Dictionary<string, PropertyValue>();
        var dependencies = new Dictionary<string, ISet<Urn>>();
        foreach (var (name, property) in component.Outputs)
        {
            var value = await OutputValues.WriteAsync(property.GetValue(declared));
            outputs[name] = value.WithDependencies([]);
            dependencies[name] = value.Dependencies.ToHashSet();
        }

        return new(new Urn(await OutputUtilities.GetValueAsync(declared.Urn)), outputs, dependencies);
    }

    /// <summary>
    /// Every rule is checked here. The outputs of a component that refuses an input later would never get a value.
    /// </summary>
    private static async Task<ResourceArgs> ReadAsync(
        Component component, ConstructRequest request, ComponentInputs inputs)
    {
        var subject = $"{component.Type.Name} \"{request.Name}\"";
        var findings = new Findings(subject);
        var keys = new ObjectReader(findings, Root, inputs.Json);
        var reader = new DeploymentReader(keys, SiteSettings.None) { ReadInput = inputs.Read };
        var args = (ComponentArgs)component.Topology.Args();
        reader.Fill(args);
        reader.Fill(args.Kubernetes, ClusterKey);
        StackFile.CheckIdleKeys(args, keys);
        keys.Finish();
        var broken = (await component.Topology.Check(request.Name, args).AllAsync()).Select(reader.InFile);
        findings.AddRange([.. broken.Where(rule => !findings.Has(rule.Where))]);
        if (!keys.Has(ClusterKey) && await HasKubernetesProviderAsync(request.Options))
        {
            findings.Add(
                "RI2060", Root, "it has a Kubernetes provider of its own",
                $"{ClusterKey} isn't set, so passwords and commands could go to another cluster than its objects",
                $"Set {ClusterKey} to the kubeconfig and the context of that provider");
        }

        var errors = inputs.Review(findings.All.Select(found => found with
        {
            Where = found.Where[$"{subject}: ".Length..],
        }));
        return errors.Count == 0 ? args : throw new DiagnosticException([.. errors.Select(found => found with
        {
            Where = found.Where == Root ? subject : $"{subject}: {found.Where[(Root.Length + 1)..]}",
        })]);
    }

    /// <summary>Of another program's provider, only the URN is known.</summary>
    private static async Task<bool> HasKubernetesProviderAsync(ComponentResourceOptions options) =>
        (await Task.WhenAll(options.Providers.Select(provider => OutputUtilities.GetValueAsync(provider.Urn))))
        .Any(urn => urn.Contains("pulumi:providers:kubernetes::", StringComparison.Ordinal));
}
