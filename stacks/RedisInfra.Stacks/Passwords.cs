using System.Collections.Immutable;
using System.Text;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Components;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks;

/// <summary>Reads passwords that others manage from their Secrets.</summary>
internal static class Passwords
{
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
            var refusal = StackFileErrors.PasswordNotInSecret.At(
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
