using System.Collections.Immutable;
using System.Security.Cryptography.X509Certificates;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Security;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Security;

/// <summary>
/// redisinfra:index:GeneratedCertificate: a certificate for servers, signed by its own CA. Both are in the Pulumi
/// state, and a Secret of the deployment has a copy. An update renews the certificate when less than a third of its
/// lifetime is left. Applications trust the CA, so the CA is only replaced when the declared revision changes.
/// </summary>
internal sealed class GeneratedCertificateResource(
    ProviderEnvironment environment, EngineLog log, GeneratedValues copies)
    : Resource<Components.GeneratedCertificate, GeneratedCertificateSpec>
{
    /// <summary>A certificate is renewed when its lifetime divided by this number is left.</summary>
    private const int RenewalDivisor = 3;

    /// <summary>
    /// A CA is valid for this many days, and for at least <see cref="MinCertificatesPerCa"/> certificate lifetimes.
    /// </summary>
    private const int CaDays = 30 * 365;
    private const int MinCertificatesPerCa = 3;

    /// <summary>The warning about an expiring CA begins at least this many days in advance.</summary>
    private const int NoticeDays = 365;

    private static readonly KeyPair s_noCa = new("", "");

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

    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SpecInputs<GeneratedCertificateSpec> inputs, CancellationToken cancellationToken)
    {
        var lacksCopy = false;
        if (inputs.KubernetesOrNull is not null)
        {
            var copy = await FindCopyAsync(inputs, cancellationToken);
            lacksCopy = copy != CertificateCopy.Serialize(inputs.Spec, request.OldOutputs);
        }

        foreach (var finding in CheckCaExpiry(inputs.Spec, request.OldOutputs))
            await log.WarnAsync(request.Urn, $"{finding with { Severity = Severity.Warning }}");
        return lacksCopy;
    }

    /// <summary>Reports if the update replaces the CA, or keeps a CA that has expired or expires soon.</summary>
    protected override async Task PreviewAsync(
        Change<SpecInputs<GeneratedCertificateSpec>> change, CancellationToken cancellationToken)
    {
        // If outputs that stay were unknown, the preview would show a change of each Secret that contains them.
        var spec = change.Inputs.Spec;
        var ca = FindCa(change, spec.Revision);
        if (ca is not null)
            change.Outputs["caCertificate"] = new PropertyValue(ca.Certificate);
        if ((spec.NextRevision is null ? s_noCa : FindCa(change, spec.NextRevision)) is { } next)
            change.Outputs["nextCaCertificate"] = new PropertyValue(next.Certificate);
        if (ca is null && !change.IsNew)
        {
            await log.WarnAsync(
                change.Urn, EffectKind.Lockout,
                "the CA is replaced, so applications are locked out until they restart with the new CA; to avoid that, "
                + "set tls.nextRevision first");
        }

        if (!KeepsCa(change))
            return;
        if (KeepsCertificate(change))
        {
            change.Outputs["certificate"] = change.OldOutputs["certificate"];
            change.Outputs["privateKey"] = change.OldOutputs["privateKey"];
        }

        foreach (var finding in CheckCaExpiry(change.Inputs.Spec, change.OldOutputs))
        {
            if (finding.Severity == Severity.Error)
                throw new DiagnosticException(finding);
            await log.WarnAsync(change.Urn, finding.ToString());
        }
    }

    protected override async Task RunAsync(
        Change<SpecInputs<GeneratedCertificateSpec>> change, CancellationToken cancellationToken)
    {
        if (change.IsNew && await FindCopyAsync(change.Inputs, cancellationToken) is { } copy)
            change = change with { OldOutputs = CertificateCopy.Read(copy, change.Inputs.Kubernetes) };
        else if (change.IsNew && await FindInheritedAsync(change.Inputs, cancellationToken) is { } inherited)
            change = change with { OldOutputs = inherited };
        await PreviewAsync(change, cancellationToken);
        var inputs = change.Inputs;
        var old = change.OldOutputs;
        var now = environment.Time.GetUtcNow();
        var caValidity = TimeSpan.FromDays(Math.Max(CaDays, MinCertificatesPerCa * inputs.Spec.ValidityDays));
        var ca = FindOrCreateCa(inputs.Spec.Revision);
        var nextCa = inputs.Spec.NextRevision is { } next ? FindOrCreateCa(next) : s_noCa;
        var server = KeepsCa(change) && KeepsCertificate(change)
            ? new KeyPair(Text(old, "certificate"), Text(old, "privateKey"))
            : CertificateMaker.CreateServer(ca, inputs.Spec.Names, now, TimeSpan.FromDays(inputs.Spec.ValidityDays));
        KeepRevision(CertificateCopy.Revision, inputs.Spec.Revision);
        KeepRevision(CertificateCopy.NextRevision, inputs.Spec.NextRevision);
        change.Outputs["certificate"] = new PropertyValue(server.Certificate);
        change.Outputs["privateKey"] = new PropertyValue(server.PrivateKey).WithSecret(true);
        change.Outputs["caCertificate"] = new PropertyValue(ca.Certificate);
        change.Outputs["caPrivateKey"] = new PropertyValue(ca.PrivateKey).WithSecret(true);
        change.Outputs["nextCaCertificate"] = new PropertyValue(nextCa.Certificate);
        change.Outputs["nextCaPrivateKey"] = new PropertyValue(nextCa.PrivateKey).WithSecret(true);
        if (inputs.KubernetesOrNull is { } settings)
        {
            var text = CertificateCopy.Serialize(inputs.Spec, change.Outputs.ToImmutableDictionary());
            await copies.KeepAsync(settings, CertificateCopy.Key, text, cancellationToken);
        }

        KeyPair FindOrCreateCa(string? revision) =>
            FindCa(change, revision) ?? CertificateMaker.CreateCa($"{inputs.Spec.Name} CA", now, caValidity);

        void KeepRevision(string output, string? revision)
        {
            var isSecret = PropertyValues.HasSecret(inputs.Bag[SpecJson.InputName]);
            if (revision is not null)
                change.Outputs[output] = new PropertyValue(revision).WithSecret(isSecret);
        }
    }

    protected override Task RemoveAsync(
        Urn urn, SpecInputs<GeneratedCertificateSpec> inputs, CancellationToken cancellationToken) =>
        inputs.KubernetesOrNull is { } settings
            ? copies.ForgetAsync(settings, CertificateCopy.Key, cancellationToken) : Task.CompletedTask;

    private async Task<string?> FindCopyAsync(
        SpecInputs<GeneratedCertificateSpec> inputs, CancellationToken cancellationToken) =>
        inputs.KubernetesOrNull is { } settings
            ? await copies.FindAsync(settings, CertificateCopy.Key, cancellationToken) : null;

    /// <summary>The outputs of the predecessor, whose CA then counts as the CA of the declared revision.</summary>
    private async Task<PropertyBag?> FindInheritedAsync(
        SpecInputs<GeneratedCertificateSpec> inputs, CancellationToken cancellationToken)
    {
        if (inputs.Spec.Predecessor is not { } predecessor)
            return null;
        var inherited = await copies.OpenInheritedAsync(inputs.Kubernetes, predecessor, cancellationToken);
        if (await inherited.FindCertificateAsync(cancellationToken) is not { } copy)
            return null;

        var outputs = CertificateCopy.Read(copy, inputs.Kubernetes.For(predecessor)).Remove(CertificateCopy.Revision);
        return inputs.Spec.Revision is { } revision ? outputs.Add(CertificateCopy.Revision, new(revision)) : outputs;
    }

    /// <summary>The current or the next CA, if it was created for this revision; otherwise null.</summary>
    private static KeyPair? FindCa(Change<SpecInputs<GeneratedCertificateSpec>> change, string? revision)
    {
        var old = change.OldOutputs;
        if (!change.IsNew && old.Text(CertificateCopy.Revision) == revision)
            return new(Text(old, "caCertificate"), Text(old, "caPrivateKey"));
        var isPrepared = revision is not null && old.Text(CertificateCopy.NextRevision) == revision;
        return isPrepared ? new(Text(old, "nextCaCertificate"), Text(old, "nextCaPrivateKey")) : null;
    }

    private static bool KeepsCa(Change<SpecInputs<GeneratedCertificateSpec>> change) => !change.IsNew
        && change.OldOutputs.Text(CertificateCopy.Revision) == change.Inputs.Spec.Revision;

    /// <summary>
    /// Whether the old certificate still serves, given that its CA stays. Another kubeconfig, for example, updates the
    /// resource, but needs no new certificate.
    /// </summary>
    private bool KeepsCertificate(Change<SpecInputs<GeneratedCertificateSpec>> change)
    {
        var spec = change.Inputs.Spec;
        if (change.OldInputs?.Spec is not { } old)
            return CertificateCopy.Fits(spec, change.OldOutputs);
        var isDeclaredAsBefore = old.ValidityDays == spec.ValidityDays && old.Names.SequenceEqual(spec.Names);
        return isDeclaredAsBefore && !IsDue(change.OldOutputs);
    }

    private IEnumerable<Diagnostic> CheckCaExpiry(GeneratedCertificateSpec inputs, PropertyBag outputs)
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

    /// <summary>
    /// Whether the certificate must be renewed. A valid certificate that expires together with its CA isn't renewed,
    /// because the new certificate couldn't last longer.
    /// </summary>
    private bool IsDue(PropertyBag outputs)
    {
        var (start, end) = Lifetime(outputs, "certificate");
        var now = environment.Time.GetUtcNow();
        if (end <= now)
            return true;
        var endsSoon = end - now < (end - start) / RenewalDivisor;
        return endsSoon && end < Lifetime(outputs, "caCertificate").End;
    }

    private static (DateTimeOffset Start, DateTimeOffset End) Lifetime(PropertyBag outputs, string name)
    {
        using var certificate = X509Certificate2.CreateFromPem(Text(outputs, name));
        return (certificate.NotBefore.ToUniversalTime(), certificate.NotAfter.ToUniversalTime());
    }

    private static string Text(PropertyBag outputs, string name) => outputs.Text(name) ?? "";
}
