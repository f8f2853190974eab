using System.Security.Cryptography;
using System.Text;
using RedisInfra.Admin.Takeover;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Takeover;

/// <summary>A way to sign in to an installation, and what was read with it.</summary>
internal sealed record SourceLogin(ServerAccess Access, Installation Source)
{
    /// <summary>The Secret that has the password; null if none is known.</summary>
    public (string Name, string Key)? PasswordSecret { get; init; }

    /// <summary>The Secret that has the CA; null if none is known.</summary>
    public string? TlsSecret { get; init; }

    /// <summary>The values in the pods' Secrets that could be passwords.</summary>
    public IReadOnlyList<SecretValue> Values { get; init; } = [];

    private bool Works => !Source.Problems().Any();

    /// <summary>
    /// Completes what the user has given with the passwords and CAs in the Secrets that the pods use. If nothing
    /// works, the result has the problems of the given access.
    /// </summary>
    public static async Task<SourceLogin> FindAsync(
        TakeoverRequest request, ServerAccess access, KubeClient? client, CancellationToken cancellationToken)
    {
        var seeds = ServerSeeds.From(request, access.Directory);
        var given = new SourceLogin(access, await InstallationReader.ReadAsync(access, seeds, cancellationToken));
        var needsNoSecret = given.Works && access is { Login: null, Tls: null };
        if (client is null || needsNoSecret)
            return given;

        Dictionary<string, Dictionary<string, string>> secrets = [];
        foreach (var name in access.Directory.SecretsOf(seeds.Locations.Select(seed => seed.Location)))
        {
            try
            {
                var secret = await client.GetAsync("v1", "Secret", request.Namespace, name, cancellationToken);
                secrets[name] = new(secret?.SecretTexts() ?? []);
            }
            catch (KubeException failure) when (failure.IsForbidden && given.Works)
            {
                return given;
            }
        }

        given = given with { Values = [.. SecretValue.AllIn(secrets)] };
        foreach (var candidate in given.WithEachCa(secrets).SelectMany(login => login.WithEachPassword()))
        {
            var source = candidate.Access == access
                ? given.Source
                : await InstallationReader.ReadAsync(candidate.Access, seeds, cancellationToken);
            if (!source.Problems().Any())
                return candidate with { Source = source };
        }

        return given;
    }

    /// <summary>With TLS, a Secret is preferred, because a takeover can't be given a file with a CA.</summary>
    private IEnumerable<SourceLogin> WithEachCa(Dictionary<string, Dictionary<string, string>> secrets)
    {
        var fromSecrets = secrets.Where(secret => HasTlsFiles(secret.Value)).Select(secret => this with
        {
            Access = Access with { Tls = TlsSettings.FromSecret(secret.Value) },
            TlsSecret = secret.Key,
        });
        return Access.Tls is null ? fromSecrets.Prepend(this) : fromSecrets.Append(this);
    }

    private static bool HasTlsFiles(Dictionary<string, string> secret) =>
        secret.ContainsKey("ca.crt") && secret.ContainsKey("tls.crt") == secret.ContainsKey("tls.key");

    private IEnumerable<SourceLogin> WithEachPassword()
    {
        var fromSecrets = Values.Select(value => this with
        {
            Access = Access with { Login = new(null, value.Text) },
            PasswordSecret = (value.Secret, value.Key),
        });
        if (Access.Login is null)
            return fromSecrets.Prepend(this);

        // No other password than a given one is tried, but a Secret that has it is still proposed.
        return [fromSecrets.FirstOrDefault(login => login.Access.Login == Access.Login) ?? this];
    }
}

/// <summary>A value in a Secret.</summary>
internal sealed record SecretValue(string Secret, string Key, string Text)
{
    /// <summary>The value's digest, as ACL LIST shows it for a password.</summary>
    public string Digest => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Text)));

    /// <summary>The values that have one line.</summary>
    public static IEnumerable<SecretValue> AllIn(Dictionary<string, Dictionary<string, string>> secrets) =>
        from secret in secrets
        from entry in secret.Value
        where !entry.Value.Contains('\n')
        select new SecretValue(secret.Key, entry.Key, entry.Value);

    /// <summary>Hides the value.</summary>
    public override string ToString() => $"{Secret}/{Key}";
}
