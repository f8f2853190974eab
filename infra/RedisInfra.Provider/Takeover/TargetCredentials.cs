using RedisInfra.Admin.Takeover;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Security;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Takeover;

/// <summary>
/// The passwords and the CA of a takeover's target. Generated values aren't inputs, because the first preview wouldn't
/// know them. They are in the target's Secret, or else they will be inherited or random.
/// </summary>
internal sealed class TargetCredentials(IKubeClient client, TakeoverInputs inputs)
{
    private readonly InheritedValues _inherited = new(client, inputs.Kubernetes, inputs.Request.Predecessor);

    public async Task<IReadOnlyList<TargetLogin>> ReadLoginsAsync(CancellationToken cancellationToken) =>
        await Concurrently.SelectAsync(inputs.Request.Target.Logins, login => ReadAsync(login, cancellationToken));

    /// <summary>Whether the target or the source has a generated CA that the other doesn't share.</summary>
    public async Task<bool> HasOtherCaAsync(CancellationToken cancellationToken)
    {
        var ofSource = await _inherited.FindCertificateAsync(cancellationToken);
        if (!inputs.Request.Target.HasOwnCa)
            return ofSource is not null;
        var ofTarget = await FindGeneratedAsync(CertificateCopy.Key, cancellationToken) ?? ofSource;
        return ofSource is null || CaOf(ofTarget!) != CaOf(ofSource);

        string? CaOf(string copy) => CertificateCopy.Read(copy, inputs.Kubernetes).Text("caCertificate");
    }

    private async Task<TargetLogin> ReadAsync(DeclaredLogin login, CancellationToken cancellationToken)
    {
        var given = inputs.PasswordsOf(login);
        var others = given.Skip(1).Where(password => password != "");
        if (login.Generated is not { } role)
            return new(login, [given[0], .. others]);

        var current = await FindGeneratedAsync(role, cancellationToken)
            ?? await _inherited.FindPasswordAsync(role, cancellationToken);
        return new(login, [.. current is null ? others : others.Prepend(current)]);
    }

    private async Task<string?> FindGeneratedAsync(string key, CancellationToken cancellationToken)
    {
        var address = inputs.Kubernetes.AddressOf("Secret", GeneratedValues.Role);
        return (await client.GetAsync(address, cancellationToken)).SecretText(key);
    }
}
