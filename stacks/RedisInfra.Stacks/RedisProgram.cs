using System.Text.Json;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks;

/// <summary>The program: declares the stack file's deployments.</summary>
internal static class RedisProgram
{
    /// <summary>The entries of pulumi:disable-default-providers that cover a provider of the components.</summary>
    private static readonly string[] s_neededProviders = ["*", "kubernetes", "random", "redisinfra"];

    /// <summary>Declares everything; returns the stack's outputs.</summary>
    /// <exception cref="RunException">The stack file is refused; the message has all its errors.</exception>
    public static async Task<IDictionary<string, object?>> DeclareAsync()
    {
        try
        {
            RequireDefaultProviders();
            var deployments = await StackFile.ReadAsync(Deployment.Instance.StackName, await ReadConfigAsync());
            var endpoints = deployments.SelectMany(deployment => deployment.Declare()).ToList();
            var outputs = new Dictionary<string, object?>
            {
                ["endpoints"] = endpoints.ToDictionary(entry => entry.Name, entry => entry.Endpoint),
                ["connectionStrings"] = OutputsByEndpoint(endpoints, entry => entry.ConnectionString),
            };
            if (OutputsByEndpoint(endpoints, entry => entry.CaCertificate) is { Count: > 0 } caCertificates)
                outputs["caCertificates"] = caCertificates;
            return outputs;
        }
        catch (DiagnosticException refused)
        {
            // Pulumi prints a RunException's message alone, and any other exception with its stack trace.
            throw new RunException(refused.Message, refused);
        }
    }

    private static void RequireDefaultProviders()
    {
        var setting = Json(new Config("pulumi"), "disable-default-providers");
        if (setting is not { ValueKind: JsonValueKind.Array } list)
            return;
        var disabled = list.EnumerateArray().Select(name => $"{name}").Intersect(s_neededProviders).ToList();
        if (disabled.Count == 0)
            return;

        throw new DiagnosticException(ArgumentErrors.UnsupportedSetting.At(
            "pulumi:disable-default-providers", $"The list has {Amounts.List(disabled)}.",
            cause: "The deployments of a stack file use the default providers kubernetes, random and redisinfra.",
            remedy: "Allow these providers, and select the cluster with kubernetes:context. To use explicit "
                + $"providers, write a program: see {Docs.Link("docs/how-to/csharp.md")}."));
    }

    private static Dictionary<string, Output<string>> OutputsByEndpoint(
        IEnumerable<StackEndpoint> endpoints, Func<StackEndpoint, Output<string>?> output) =>
        endpoints.Where(entry => output(entry) is not null).ToDictionary(entry => entry.Name, entry => output(entry)!);

    private static async Task<RawConfig> ReadConfigAsync()
    {
        var config = new Config("redis-infra");
        return new RawConfig(
            Json(config, "redis"), Json(config, "images"), StackCluster.Namespace ?? await NamespaceOfContextAsync());
    }

    /// <summary>
    /// The namespace of the kubeconfig's context, which kubectl uses by default. Null if the kubeconfig can't be read:
    /// that error is reported where the Kubernetes cluster is needed, and a preview works without this namespace.
    /// </summary>
    private static async Task<string?> NamespaceOfContextAsync()
    {
        var target = new KubeTarget(StackCluster.Kubeconfig, StackCluster.Context);
        return (await target.TryResolveAsync(CancellationToken.None))?.Namespace;
    }

    /// <summary>
    /// The value as JSON; null if the key isn't set. A value that isn't JSON becomes a JSON string, so that the reader
    /// reports the expected type. An object that contains a secret arrives complete and as plain text, and only the
    /// password is marked as a secret again.
    /// </summary>
    private static JsonElement? Json(Config config, string key)
    {
        if (config.Get(key) is not { } text)
            return null;
        try
        {
            return JsonSerializer.Deserialize<JsonElement>(text);
        }
        catch (JsonException)
        {
            return JsonSerializer.SerializeToElement(text);
        }
    }
}
