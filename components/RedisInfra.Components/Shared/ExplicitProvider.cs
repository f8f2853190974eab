using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>Reads the settings of a component's own or inherited Kubernetes provider (ADR 0021).</summary>
internal static class ExplicitProvider
{
    /// <summary>The provider of the component's Kubernetes objects; null if it is the default provider.</summary>
    public static ProviderResource? Of(Resource component, ComponentResourceOptions? options)
    {
        try
        {
            return GetProvider(component, "kubernetes:core/v1:ConfigMap");
        }
        catch (MissingMethodException)
        {
            // With such an SDK, the ClusterIdentityCheck refuses an inherited provider that leads elsewhere.
            return options?.Providers.Append(options.Provider).OfType<Pulumi.Kubernetes.Provider>().FirstOrDefault();
        }
    }

    /// <summary>
    /// The class of the provider has no outputs, but the engine keeps a provider's settings as its state. Every SDK
    /// reads the state of a resource with this function.
    /// </summary>
    public static Output<ImmutableDictionary<string, object>> SettingsOf(ProviderResource provider) => provider.Urn
        .Apply(urn => Deployment.Instance.Invoke<Result>("pulumi:pulumi:getResource", new Args { Urn = urn }))
        .Apply(result => result.State ?? []);

    /// <summary>No public member of the SDK says which provider a resource has inherited.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method)]
    private static extern ProviderResource? GetProvider(Resource resource, string moduleMember);

    private sealed class Args : InvokeArgs
    {
        [Input("urn", required: true)]
        public required string Urn { get; init; }
    }

    [OutputType]
    [method: OutputConstructor]
    private sealed class Result(ImmutableDictionary<string, object>? state)
    {
        public ImmutableDictionary<string, object>? State => state;
    }
}
