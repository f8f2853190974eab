using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Security;

/// <summary>
/// What a successor inherits from the deployment that it takes over: the passwords that applications have, and the
/// generated CA. System users have no role here, so they never inherit.
/// </summary>
/// <param name="successor">The deployment that inherits.</param>
/// <param name="predecessor">Null if there is none, so that nothing is inherited.</param>
internal sealed class InheritedValues(IKubeClient client, KubernetesSettings successor, Predecessor? predecessor)
{
    private const string DefaultUserRole = "auth";

    /// <summary>The password that the predecessor gives to the same user; null if there is none.</summary>
    /// <param name="role">As <see cref="GeneratedPasswordSpec.Key"/>: "auth" or "user-NAME", for example.</param>
    public async Task<string?> FindPasswordAsync(string role, CancellationToken cancellationToken)
    {
        var password = role.Split("user-", 2) switch
        {
            [DefaultUserRole] => OfDefaultUser(await ReadAsync(DefaultUserRole, cancellationToken)),
            ["", var user] => (await ReadAsync("users", cancellationToken)).SecretText(user),
            ["sentinel-", var user] => (await ReadAsync("sentinel-users", cancellationToken)).SecretText(user),
            _ => null,
        };

        // A deployment is only open if that is declared.
        return password is "" ? null : password;
    }

    /// <summary>The predecessor's <see cref="CertificateCopy"/>; null if it hasn't generated a CA.</summary>
    public async Task<string?> FindCertificateAsync(CancellationToken cancellationToken) =>
        (await ReadAsync(GeneratedValues.Role, cancellationToken)).SecretText(CertificateCopy.Key);

    /// <summary>Without a default user, the Secret has the name and the password of another user.</summary>
    private static string? OfDefaultUser(JsonObject? secret) =>
        secret.SecretText("username") is null ? secret.SecretText("password") : null;

    private async Task<JsonObject?> ReadAsync(string role, CancellationToken cancellationToken)
    {
        if (predecessor is null)
            return null;
        var settings = successor.For(predecessor);
        var address = settings.AddressOf("Secret", role);
        JsonObject? found = null;
        await KubernetesFailures.ExplainAsync(
            address.DisplayName, "The Secret couldn't be read",
            async () => found = await client.GetAsync(address, cancellationToken));
        return found is not null && DeploymentLabels.IsOf(found, settings) ? found : null;
    }
}
