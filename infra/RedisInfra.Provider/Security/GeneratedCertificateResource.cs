using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Security.Cryptography.X509Certificates;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Security;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Security;

/// <summary>
/// redisinfra:index:GeneratedCertificate: a certificate for servers, signed by an authority of its own. Both are in the
/// state, and the deployment has a copy. An update renews the certificate when less than a third of its time is left.
/// Applications trust the authority, so only another revision replaces it.
/// </summary>
internal sealed class GeneratedCertificateResource(
    ProviderEnvironment environment, EngineLog log, GeneratedValues copies)
    : Resource<Components.GeneratedCertificate, GeneratedCertificateSpec>
{
    private const int PartLeft = 3;

    /// <summary>An authority is valid for this time, and for at least three certificates.</summary>
    private const int AuthorityDays = 30 * 365, CertificatesOfAuthority = 3;

    /// <summary>The end of an authority is announced at least this long before.</summary>
    private const int NoticeDays = 365;

    public override DiffResponse Diff(DiffRequest request)
    {
        var diff = base.Diff(request);
        if (diff.Changes is not true && IsDue(request.OldOutputs))
        {
            diff.Changes = true;
            diff.Diffs = [SpecJson.InputName];
        }
        return diff;
    }

    public override async IAsyncEnumerable<Drift> WatchAsync(
        DiffRequest request, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var inputs = Require(request.NewInputs);
        var lacksCopy = inputs.KubernetesOrNull is not null
            && await FindCopyAsync(inputs, cancellationToken) != CertificateCopy.Serialize(inputs.Spec, request.OldOutputs);
        foreach (var finding in Ending(inputs.Spec, request.OldOutputs))
            await log.WarnAsync(request.Urn, $"{finding with { Severity = Severity.Warning }}");
        yield return lacksCopy ? Drift.Work : Drift.None;
    }

    /// <summary>Reports an authority that stays, and ends too early.</summary>
    protected override async Task PreviewAsync(
        Change<Inputs<GeneratedCertificateSpec>> change, CancellationToken cancellationToken)
    {
        if (!KeepsAuthority(change))
            return;
        foreach (var finding in Ending(change.Inputs.Spec, change.OldOutputs))
        {
            if (finding.Severity == Severity.Error)
                throw new DiagnosticException(finding);
            await log.WarnAsync(change.Urn, finding.ToString());
        }
    }

    protected override async Task RunAsync(
        Change<Inputs<GeneratedCertificateSpec>> change, CancellationToken cancellationToken)
    {
        if (change.IsNew && await FindCopyAsync(change.Inputs, cancellationToken) is { } copy)
            change = change with { OldOutputs = CertificateCopy.Read(copy) };
        await PreviewAsync(change, cancellationToken);
        var (inputs, old, now) = (change.Inputs, change.OldOutputs, environment.Time.GetUtcNow());
        var authority = KeepsAuthority(change)
            ? new KeyPair(Text(old, "caCertificate"), Text(old, "caPrivateKey"))
            : CertificateMaker.Authority(
                $"{inputs.Spec.Name} CA", now,
                TimeSpan.FromDays(Math.Max(AuthorityDays, CertificatesOfAuthority * inputs.Spec.ValidityDays)));
        var server = KeepsAuthority(change) && CertificateCopy.Fits(inputs.Spec, old)
            ? new KeyPair(Text(old, "certificate"), Text(old, "privateKey"))
            : CertificateMaker.Server(authority, inputs.Spec.Names, now, TimeSpan.FromDays(inputs.Spec.ValidityDays));
        if (inputs.Spec.Revision is { } revision)
        {
            var isSecret = PropertyValues.HasSecret(inputs.Bag[SpecJson.InputName]);
            change.Outputs[CertificateCopy.Revision] = new PropertyValue(revision).WithSecret(isSecret);
        }
        change.Outputs["certificate"] = new PropertyValue(server.Certificate);
        change.Outputs["privateKey"] = new PropertyValue(server.PrivateKey).WithSecret(true);
        change.Outputs["caCertificate"] = new PropertyValue(authority.Certificate);
        change.Outputs["caPrivateKey"] = new PropertyValue(authority.PrivateKey).WithSecret(true);
        if (inputs.KubernetesOrNull is { } settings)
        {
            var text = CertificateCopy.Serialize(inputs.Spec, change.Outputs.ToImmutableDictionary());
            await copies.KeepAsync(settings, CertificateCopy.Key, text, cancellationToken);
        }
    }

    protected override Task RemoveAsync(
        Urn urn, Inputs<GeneratedCertificateSpec> inputs, CancellationToken cancellationToken) =>
        inputs.KubernetesOrNull is { } settings
            ? copies.ForgetAsync(settings, CertificateCopy.Key, cancellationToken) : Task.CompletedTask;

    private async Task<string?> FindCopyAsync(
        Inputs<GeneratedCertificateSpec> inputs, CancellationToken cancellationToken) =>
        inputs.KubernetesOrNull is { } settings
            ? await copies.FindAsync(settings, CertificateCopy.Key, cancellationToken) : null;

    private static bool KeepsAuthority(Change<Inputs<GeneratedCertificateSpec>> change) => !change.IsNew
        && change.OldOutputs.Text(CertificateCopy.Revision) == change.Inputs.Spec.Revision;

    private IEnumerable<Diagnostic> Ending(GeneratedCertificateSpec inputs, PropertyBag outputs)
    {
        var end = Lifetime(outputs, "caCertificate").End;
        var now = environment.Time.GetUtcNow();
        var where = $"certificate of \"{inputs.Name}\"";
        var day = FormattableString.Invariant($"{end:yyyy-MM-dd}");
        if (end <= now)
        {
            var expired = SecurityErrors.CaExpires.At(where, $"The CA expired on {day}.");
            yield return expired with { Severity = Severity.Error };
        }
        else if (end < now.AddDays(Math.Max(NoticeDays, inputs.ValidityDays)))
        {
            yield return SecurityErrors.CaExpires.At(where, $"The CA expires on {day}, and must be replaced before.");
        }
    }

    /// <summary>A certificate that ends with its authority gains nothing from a renewal.</summary>
    private bool IsDue(PropertyBag outputs)
    {
        var ((start, end), now) = (Lifetime(outputs, "certificate"), environment.Time.GetUtcNow());
        return end <= now || (end - now < (end - start) / PartLeft && end < Lifetime(outputs, "caCertificate").End);
    }

    private static (DateTimeOffset Start, DateTimeOffset End) Lifetime(PropertyBag outputs, string name)
    {
        using var certificate = X509Certificate2.CreateFromPem(Text(outputs, name));
        return (certificate.NotBefore.ToUniversalTime(), certificate.NotAfter.ToUniversalTime());
    }

    private static string Text(PropertyBag outputs, string name) => outputs.Text(name) ?? "";
}
