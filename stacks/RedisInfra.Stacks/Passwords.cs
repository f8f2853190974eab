using RedisInfra.Components;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks;

/// <summary>Checks the Secrets from which components will read their passwords.</summary>
internal static class Passwords
{
    private static readonly TimeSpan s_checkTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Refuses Secrets that don't exist. Pulumi's own read of such a Secret ends the program, without any advice.
    /// </summary>
    /// <exception cref="DiagnosticException">RI1141, for each missing Secret.</exception>
    public static async Task RequireSecretsAsync(IEnumerable<StackDeployment> deployments)
    {
        var readers = deployments.Where(deployment => deployment.Args.PasswordSecret is not null).ToList();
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
                var @namespace = await Inputs.KnownAsync(deployment.Args.Namespace) ?? "default";
                var secret = (await Inputs.KnownAsync(deployment.Args.PasswordSecret!.Name))!;
                if (await client.GetMetadataAsync("v1", "Secret", @namespace, secret, deadline.Token) is null)
                    missing.Add(Missing(deployment.Name, deployment.Args.Name ?? deployment.Name, @namespace, secret));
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

    private static Diagnostic Missing(string key, string name, string @namespace, string secret) =>
        StackFileErrors.PasswordSecretMissing.At(
            $"redis-infra:redis.{key}.passwordSecret", $"The Secret {@namespace}/{secret} doesn't exist.",
            remedy: $"Create the Secret, or correct its name. If {name} already runs, it still has the password: "
                + $"`kubectl -n {@namespace} get secret {name}-auth -o jsonpath={{.data.password}} | base64 -d` prints "
                + $"it. Enter it with `redisinfra config set --secret --path redis-infra:redis.{key}.password`. Only "
                + "then remove `passwordSecret`, because a deployment with neither setting gets a new password.");
}
