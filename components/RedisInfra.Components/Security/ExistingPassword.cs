using System.Collections.Immutable;
using System.Text;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components;

/// <summary>Reads a password that others manage from its Secret.</summary>
internal static class ExistingPassword
{
    /// <summary>
    /// A copy of the arguments in which Password replaces PasswordSecret, so that no other code needs to know both.
    /// Arguments that have both stay as they are, and their validation refuses them.
    /// </summary>
    public static T Resolve<T>(ComponentResource component, T args) where T : ComponentArgs
    {
        // A copy, because some arguments are read later, when the program may have changed its own object.
        args = Inputs.Copy(args);
        if (args is not { PasswordSecret: { } source, DeclaredPassword: null })
            return args;

        var id = Output.Format($"{args.Namespace ?? StackCluster.Namespace ?? "default"}/{source.Name}");
        var secret = Secret.Get(
            $"{component.GetResourceName()}-password", id, new() { Parent = component, Protect = false });
        var password = Output.Tuple(id, source.Key.ToOutput(), secret.Data, secret.Metadata).Apply(values =>
        {
            var (secretId, key, data, metadata) = values;
            // Mocks of users' tests return no outputs. The password is then null, just like a generated one.
            if (data is null && metadata is null)
                return Output.Create(default(string)!);
            return Refusal.ThrowOnce(DecodeAsync(component, secretId, key, data ?? []));
        });

        args.DeclaredPassword = Output.CreateSecret(password);
        args.PasswordSecret = null;
        return args;
    }

    private static Task<string> DecodeAsync(
        ComponentResource component, string secretId, string key, ImmutableDictionary<string, string> data)
    {
        var where = $"{component.GetType().Name} \"{component.GetResourceName()}\"";
        if (!data.TryGetValue(key, out var encoded))
        {
            var keys = string.Join(", ", data.Keys.Order(StringComparer.Ordinal));
            var refusal = StackFileErrors.PasswordSecretMissing.At(
                where, $"The Secret {secretId} with the password has no key \"{key}\".",
                remedy: $"Name one of its keys: {keys}.");
            return Task.FromException<string>(new ResourceException($"{refusal}", component, hideStack: true));
        }

        var password = Encoding.UTF8.GetString(Convert.FromBase64String(encoded));
        if (password.Length < ServerDefaults.MinPasswordLength)
        {
            var warning = ArgumentErrors.ShortPassword.At(
                where, $"The password has only {Amounts.Count(password.Length, "character")}.");
            Log.Warn($"{warning}", component);
        }

        return Task.FromResult(password);
    }
}
