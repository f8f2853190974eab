using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Copies;

/// <summary>The inputs of a GeneratedPassword.</summary>
/// <param name="Key">The key of its copy among the <see cref="GeneratedValues"/>.</param>
/// <param name="Initial">The password if there is no copy.</param>
/// <param name="Kubernetes">The cluster, the namespace and the deployment.</param>
internal sealed record GeneratedPasswordInputs(string Key, string Initial, KubernetesSettings Kubernetes)
    : IInputs<GeneratedPasswordInputs>
{
    public const string ResultName = "result";

    public string Id => $"{Kubernetes.Namespace}/{Kubernetes.Deployment}/{Key}";

    /// <summary>Hides the password.</summary>
    public override string ToString() => Id;

    public static GeneratedPasswordInputs? Read(InputReader reader)
    {
        var (key, initial, kubernetes) = (reader.Text("key"), reader.Text("initial"), KubernetesSettings.Read(reader));
        return reader.IsComplete ? new GeneratedPasswordInputs(key!, initial!, kubernetes!) : null;
    }
}
