using Pulumi;
using RedisInfra.Model.Errors;
using KubernetesProvider = Pulumi.Kubernetes.Provider;

namespace RedisInfra.Components;

/// <summary>
/// Selects the Kubernetes cluster for the redisinfra provider in the same way as Pulumi selects it for the Kubernetes
/// provider. These settings are the only configuration that components read, because the default Kubernetes provider
/// reads them regardless of a component's arguments.
/// </summary>
internal static class StackCluster
{
    /// <summary>The settings that send objects elsewhere in a way that the redisinfra provider can't follow.</summary>
    private static readonly string[] s_notFollowed = ["cluster", "renderYamlToDirectory"];

    /// <summary>kubernetes:context; null if it isn't set.</summary>
    public static string? Context => Setting("context");

    /// <summary>kubernetes:kubeconfig; null if it isn't set.</summary>
    public static string? Kubeconfig => Setting("kubeconfig");

    /// <summary>kubernetes:namespace; null if it isn't set.</summary>
    public static string? Namespace => Setting("namespace");

    /// <summary>The cluster of the default Kubernetes provider.</summary>
    public static RedisKubernetesArgs Access => new()
    {
        Context = Inputs.Optional(Context),
        Kubeconfig = AsSecretIfContent(Inputs.Optional(Kubeconfig)),
    };

    /// <summary>The declared namespace, or else the namespace of the stack.</summary>
    public static Input<string> NamespaceOf(Input<string>? declared, Violations rules)
    {
        if (declared is not null)
            return declared;
        var name = Namespace ?? "default";
        ValueRules.Namespace("kubernetes:namespace", name, rules);
        return name;
    }

    /// <summary>
    /// The cluster of a component. Contradictions that the program can see are added to <paramref name="rules"/>. The
    /// settings of an explicit provider and the providers of a parent can't be seen: they are checked during the
    /// deployment.
    /// </summary>
    public static RedisKubernetesArgs AccessOf(
        RedisKubernetesArgs declared, ComponentResourceOptions? options, Violations rules)
    {
        var isExplicit = options?.Provider is KubernetesProvider
            || options?.Providers.Any(provider => provider is KubernetesProvider) is true;
        var isDeclared = declared is not { Context: null, Kubeconfig: null };
        if (isDeclared && (isExplicit || options?.Parent is not null))
            return new() { Context = declared.Context, Kubeconfig = AsSecretIfContent(declared.Kubeconfig) };
        if (isExplicit)
        {
            rules.Add(ArgumentErrors.ProviderWithoutCluster, argument: null);
            return declared;
        }

        foreach (var key in s_notFollowed.Where(key => Setting(key) is not null))
        {
            rules.Add(
                ArgumentErrors.UnsupportedSetting, argument: null,
                $"The stack sets kubernetes:{key}.",
                cause: "The redisinfra provider can't follow this setting, so the component would be split between "
                    + "two destinations.",
                remedy: "Remove the setting, and select the cluster with kubernetes:context.");
        }

        CompareContext(declared.Context, Context, rules);
        CompareKubeconfig(declared.Kubeconfig, Kubeconfig, rules);
        return Access;
    }

    private static void CompareContext(Input<string>? declared, string? setting, Violations rules) =>
        rules.Check(declared, context =>
        {
            if (context == (setting ?? ""))
                return;
            var ofStack = setting is null ? "isn't set" : $"is \"{setting}\"";
            rules.Add(
                ArgumentErrors.ClusterDiffersFromStack, "Kubernetes.Context",
                $"The context is \"{context}\", but kubernetes:context {ofStack}.");
        });

    /// <summary>A kubeconfig may contain credentials, so the message doesn't show it.</summary>
    private static void CompareKubeconfig(Input<string>? declared, string? setting, Violations rules) =>
        rules.Check(declared, kubeconfig =>
        {
            if (kubeconfig == (setting ?? ""))
                return;
            var ofStack = setting is null ? "isn't set" : "is different";
            rules.Add(
                ArgumentErrors.ClusterDiffersFromStack, "Kubernetes.Kubeconfig",
                $"A kubeconfig is declared, but kubernetes:kubeconfig {ofStack}.");
        });

    /// <summary>
    /// The content of a kubeconfig contains credentials, so it is always marked as a secret. A program can't ask
    /// whether a setting is a secret.
    /// </summary>
    private static Input<string>? AsSecretIfContent(Input<string>? kubeconfig)
    {
        if (kubeconfig is null)
            return null;
        return kubeconfig.Apply(value => IsContent(value) ? Output.CreateSecret(value) : Output.Create(value));
    }

    /// <summary>Whether the value is the YAML or JSON of a kubeconfig, and not its path.</summary>
    private static bool IsContent(string? kubeconfig) =>
        kubeconfig is not null && (kubeconfig.Contains('\n') || kubeconfig.TrimStart().StartsWith('{'));

    private static string? Setting(string key) =>
        new Config("kubernetes").Get(key) is { Length: > 0 } value ? value : null;
}
