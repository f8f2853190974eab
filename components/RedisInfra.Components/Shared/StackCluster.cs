using System.Collections.Immutable;
using Pulumi;
using RedisInfra.Model.Errors;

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
    /// The cluster of a component's Kubernetes provider. Settings of the stack that can't be followed are added to
    /// <paramref name="rules"/>. For an explicit provider, the <see cref="ClusterIdentityCheck"/> refuses them.
    /// </summary>
    public static KubernetesAccess AccessOf(Resource component, ComponentResourceOptions? options, Violations rules)
    {
        if (ExplicitProvider.Of(component, options) is { } provider)
        {
            // One secret setting makes all of them secret, but the command must be able to show a context.
            var settings = Output.Unsecret(ExplicitProvider.SettingsOf(provider));
            return new(SettingIn(settings, "context"), AsSecretIfContent(SettingIn(settings, "kubeconfig")));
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

        return new(Inputs.Optional(Context), AsSecretIfContent(Inputs.Optional(Kubeconfig)));
    }

    /// <summary>The value is null if it isn't set, and Pulumi then leaves the input out.</summary>
    private static Input<string> SettingIn(Output<ImmutableDictionary<string, object>> settings, string key) =>
        settings.Apply(known => known.GetValueOrDefault(key) is string { Length: > 0 } value ? value : null!);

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

/// <summary>How the redisinfra provider reaches a Kubernetes cluster.</summary>
/// <param name="Context">The context of the kubeconfig; null for the current context.</param>
/// <param name="Kubeconfig">Its path or its content; null for KUBECONFIG or ~/.kube/config.</param>
internal sealed record KubernetesAccess(Input<string>? Context, Input<string>? Kubeconfig);
