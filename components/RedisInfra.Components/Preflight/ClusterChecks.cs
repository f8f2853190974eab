using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Rollout;

namespace RedisInfra.Components;

/// <summary>Keeps all resources of a component in one Kubernetes cluster (ADR 0021).</summary>
internal static class ClusterChecks
{
    /// <summary>
    /// Accepts the arguments of a component, as <see cref="Acceptance.Accept"/> does, and selects its cluster.
    /// </summary>
    public static (Output<string> Namespace, KubernetesAccessArgs Access) Accept(
        this ComponentResource component, Violations rules, ComponentArgs args, ComponentResourceOptions? options)
    {
        if (options?.RetainOnDelete is true)
            rules.Add(ArgumentErrors.RetainOnDelete, argument: null);

        var access = StackCluster.AccessOf(args.Kubernetes, options, rules);
        return (component.Accept(rules, args.Namespace), access);
    }

    /// <summary>
    /// Declares the preflight, an empty ConfigMap of the Kubernetes provider, and a check that the redisinfra provider
    /// finds that very object.
    /// </summary>
    /// <returns>The check, for which all other resources wait.</returns>
    public static Resource First(ComponentScope scope, PreflightArgs needs, ComponentResourceOptions? options)
    {
        var args = new Preflight.Args { Spec = needs, Kubernetes = scope.Kubernetes };
        var preflight = new Preflight(scope.ChildName("preflight"), args, scope.Child());
        var name = scope.ChildName("mark");
        var metadata = scope.Meta(name, Labels.Create(scope.Name, "mark"));
        metadata.Annotations.Add(ImmutableAnnotation.Key, needs.Immutable.Apply(ImmutableAnnotation.Format));
        if (options?.Protect is true)
            metadata.Annotations.Add(ProtectedAnnotation.Key, "true");
        var mark = new ConfigMap(name, new ConfigMapArgs { Metadata = metadata }, scope.Child(preflight));
        // Mocks of users' tests may return no metadata.
        var spec = mark.Metadata.Apply(created => SpecOf(scope) with { Mark = name, MarkUid = created?.Uid ?? "" });
        return new ClusterIdentityCheck(
            scope.ChildName("first-check"), new(spec) { Kubernetes = scope.Kubernetes }, scope.Child(preflight, mark));
    }

    /// <summary>
    /// Declares a check that depends on all other resources, and so is deleted before them. The Kubernetes provider
    /// deletes objects by name in whichever cluster is selected: in another one, it doesn't get that far. Nor
    /// does it if the component is protected.
    /// </summary>
    public static void Last(ComponentScope scope)
    {
        // A component inside of another one is covered by the check of that one.
        if (scope.Declared != scope.Parent)
            return;
        _ = new ClusterIdentityCheck(
            scope.ChildName("last-check"), new(SpecOf(scope)) { Kubernetes = scope.Kubernetes },
            scope.Guard([.. scope.Children]));
    }

    private static ClusterIdentityCheckSpec SpecOf(ComponentScope scope) =>
        new($"{scope.Parent.GetType().Name} \"{scope.Name}\"");
}
