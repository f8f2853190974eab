using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Files;

/// <summary>The inputs of a resource that is a <see cref="ContentSecret"/>.</summary>
internal interface IContentSecretInputs
{
    KubernetesSettings Kubernetes { get; }

    /// <summary>The files in messages.</summary>
    string Where { get; }

    ContentSecret Secret { get; }
}
