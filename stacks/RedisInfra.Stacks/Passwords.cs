using System.Collections.Immutable;
using System.Text;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Components;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks;

/// <summary>Reads passwords that others manage from their Secrets.</summary>
internal static class Passwords
{
    private static readonly TimeSpan s_checkTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Refuses Secrets that don't exist. Pulumi's own read of such a Secret ends the program, without any advice.
    /// </summary>
    /// <exception cref="DiagnosticException">RI1141, for each missing Secret.</exception>
    public static async Task RequireSecretsAsync(IEnumerable<StackDeployment> deployments)
    {
        var readers = deployments.Where(deployment => deployment.PasswordSecret is not null).ToList();
        if (readers.Count == 0)
            return;

        List<Diagnostic> missing = [];
        using var deadline = new CancellationTokenSource(s_checkTimeout);
        try
        {
            var target = new KubeTarget(StackCluster.Kubeconfig, StackCluster.Context);
            await using var client = await KubeClient.ConnectAsync(target, cancellationToken: deadline.Token);
            foreach (var deployment in readers)
            {
                var @namespace = deployment.Namespace ?? "default";
                var secret = deployment.PasswordSecret!.Value.Name;
                if (await client.GetMetadataAsync("v1", "Secret", @namespace, secret, deadline.Token) is null)
                    missing.Add(Missing(deployment.Name, @namespace, secret));
            }
        }
        catch (Exception failure) when (failure
            is DiagnosticException or KubeException or IOException or OperationCanceledException)
        {
            // Pulumi reads the same Secrets next, and reports why that fails.
        }

        if (missing.Count > 0)
            throw new DiagnosticException(missing);
    }

    /// <summary>The password; null when the deployment names no Secret.</summary>
    public static Input<string>? Find(StackDeployment deployment)
    {
        if (deployment.PasswordSecret is not { } source)
            return null;
        var secretId = $"{deployment.Namespace ?? "default"}/{source.Name}";
        var secret = Secret.Get($"{deployment.Name}-password", secretId);
        var path = $"redis-infra:redis.{deployment.Name}.passwordSecret";
        return Output.CreateSecret(secret.Data.Apply(
            data => Refusal.ThrowOnce(ReadAsync(secret, path, secretId, source.Key, data))));
    }

    private static Diagnostic Missing(string name, string @namespace, string secret) =>
        StackFileErrors.PasswordSecretMissing.At(
            $"redis-infra:redis.{name}.passwordSecret", $"The Secret {@namespace}/{secret} doesn't exist.",
            remedy: $"Create the Secret, or correct its name. If {name} already runs, it still has the password: "
                + $"`kubectl -n {@namespace} get secret {name}-auth -o jsonpath={{.data.password}} | base64 -d` prints "
                + $"it. Enter it with `redisinfra config set --secret --path redis-infra:redis.{name}.password`. Only "
                + "then remove `passwordSecret`, because a deployment with neither setting gets a new password.");

    /// <summary>
    /// Reads the password. A password from a Secret is already in use, so it may be short. The component checks its
    /// characters.
    /// </summary>
    private static Task<string> ReadAsync(
        Secret secret, string path, string secretId, string key, ImmutableDictionary<string, string>? data)
    {
        data ??= ImmutableDictionary<string, string>.Empty;
        if (!data.TryGetValue(key, out var encoded))
        {
            var keys = string.Join(", ", data.Keys.Order(StringComparer.Ordinal));
            var refusal = StackFileErrors.PasswordSecretMissing.At(
                path, $"The Secret {secretId} has no key \"{key}\".", remedy: $"Name one of its keys: {keys}.");
            return Task.FromException<string>(new ResourceException(refusal.ToString(), secret, hideStack: true));
        }

        var password = Encoding.UTF8.GetString(Convert.FromBase64String(encoded));
        if (password.Length < ServerDefaults.MinPasswordLength)
        {
            var warning = ArgumentErrors.ShortPassword.At(
                path, $"The password has only {Amounts.Count(password.Length, "character")}.");
            Log.Warn(warning.ToString(), secret);
        }

        return Task.FromResult(password);
    }
}
