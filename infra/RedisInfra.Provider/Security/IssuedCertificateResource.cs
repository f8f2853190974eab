using System.Text.Json.Nodes;
using k8s.Models;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Provider.Security;

/// <summary>
/// redisinfra:index:IssuedCertificate: a Certificate of cert-manager. Pods mount its Secret, so the resource waits
/// until the Secret has a certificate that servers can use.
/// </summary>
internal sealed class IssuedCertificateResource(ProviderEnvironment environment, EngineLog log)
    : Resource<Components.IssuedCertificate, IssuedCertificateSpec>
{
    private static readonly TimeSpan s_issueTimeout = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_queryTimeout = TimeSpan.FromSeconds(15);

    /// <summary>Refuses a cluster without cert-manager. A cluster that doesn't answer is asked again later.</summary>
    protected override async Task<PropertyBag> CheckAsync(
        CheckRequest request, SpecInputs<IssuedCertificateSpec>? inputs, List<CheckFailure> failures,
        CancellationToken cancellationToken)
    {
        if (inputs is null)
            return request.NewInputs;

        var isMissing = await environment.AskAsync(
            inputs.Kubernetes, s_queryTimeout,
            async (client, deadline) => !await IsServedAsync(client, inputs, deadline), cancellationToken);
        if (isMissing)
            failures.Add(new CheckFailure("", NotServed(inputs).ToString()));
        return request.NewInputs;
    }

    /// <summary>Finds a Certificate or a Secret that was deleted.</summary>
    protected override async Task<bool> HasDriftedAsync(
        DiffRequest request, SpecInputs<IssuedCertificateSpec> inputs, CancellationToken cancellationToken)
    {
        var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
        var exists = await IsServedAsync(client, inputs, cancellationToken)
            && await client.GetAsync(inputs.Certificate, cancellationToken) is not null
            && await client.GetAsync(inputs.Secret, cancellationToken) is not null;
        return !exists;
    }

    protected override Task RunAsync(
        Change<SpecInputs<IssuedCertificateSpec>> change, CancellationToken cancellationToken) =>
        ActAsync(change.Inputs, "issued", async () =>
        {
            var inputs = change.Inputs;
            var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
            if (!await IsServedAsync(client, inputs, cancellationToken))
                throw new DiagnosticException(NotServed(inputs));
            var manifest = KubeObjectRef.WithOwner(inputs.Spec.Certificate, change.Urn);
            await client.WriteAsync(manifest, inputs.Kubernetes, cancellationToken);
            var files = await WaitAsync(change, client, cancellationToken);
            change.Outputs["caCertificate"] = new PropertyValue(files.Files![CertificateFact.CaFile]);
        });

    /// <summary>Also deletes the Secret: it contains a private key, and cert-manager would leave it behind.</summary>
    protected override Task RemoveAsync(
        Urn urn, SpecInputs<IssuedCertificateSpec> inputs, CancellationToken cancellationToken) =>
        ActAsync(inputs, "deleted", async () =>
        {
            var client = await environment.OpenKubernetes(inputs.Kubernetes, cancellationToken);
            if (await IsServedAsync(client, inputs, cancellationToken))
                await client.DeleteAsync(inputs.Certificate, cancellationToken);
            await client.DeleteAsync(inputs.Secret, cancellationToken);
        });

    private async Task<CertificateFact> WaitAsync(
        Change<SpecInputs<IssuedCertificateSpec>> change, IKubeClient client, CancellationToken cancellationToken)
    {
        var inputs = change.Inputs;
        var limit = change.TimeoutOr(s_issueTimeout);
        var wait = new Wait($"the certificate {inputs.Certificate.Name}", limit, s_pollInterval, environment.Time);
        while (true)
        {
            var files = CertificateFact.Read(
                inputs.Secret.Name,
                await client.GetAsync<V1Secret>(inputs.Secret.Namespace, inputs.Secret.Name, cancellationToken));
            if (files.ProblemFor(inputs.Spec.Hosts, environment.Time.GetUtcNow()) is not { } problem)
                return files;
            var (why, _) = problem;
            log.Progress(change.Urn, $"{inputs.Certificate.Name}: waiting for cert-manager");
            if (!await wait.TryPauseAsync(cancellationToken))
            {
                var output = Output(await client.GetAsync(inputs.Certificate, cancellationToken));
                throw new DiagnosticException(KubernetesErrors.ControllerTimedOut.At(
                    inputs.Where, $"There is no usable certificate after {limit.TotalMinutes:0.#} min: {why}.",
                    cause: output is null ? "cert-manager reports no reason." : $"cert-manager reports: {output}.",
                    remedy: "Correct the issuer. Running up again continues."));
            }
        }
    }

    /// <summary>
    /// The message of the Certificate's Ready condition, if that condition isn't true; otherwise null.
    /// </summary>
    private static string? Output(JsonObject? certificate) =>
        (certificate?["status"]?["conditions"] as JsonArray ?? [])
            .Where(condition => (string?)condition?["type"] == "Ready" && (string?)condition?["status"] != "True")
            .Select(condition => ((string?)condition?["message"])?.TrimEnd('.')).FirstOrDefault();

    private static Task<bool> IsServedAsync(
        IKubeClient client, SpecInputs<IssuedCertificateSpec> inputs, CancellationToken cancellationToken) =>
        client.IsServedAsync(inputs.Certificate.ApiVersion, inputs.Certificate.Kind, cancellationToken);

    private static Diagnostic NotServed(SpecInputs<IssuedCertificateSpec> inputs) => KubernetesErrors.MissingFeature.At(
        inputs.Where, $"The cluster has no {inputs.Certificate.ServedAs}, which tls.issuer needs.",
        remedy: "Install cert-manager, or remove tls.issuer: the deployment then has a CA of its own.");

    private static Task ActAsync(SpecInputs<IssuedCertificateSpec> inputs, string verb, Func<Task> act) =>
        KubernetesFailures.ExplainAsync(inputs.Where, $"The certificate couldn't be {verb}", act);
}

/// <summary>The objects that the inputs of an IssuedCertificate declare.</summary>
internal static class IssuedCertificateObjects
{
    extension(SpecInputs<IssuedCertificateSpec> inputs)
    {
        public KubeObjectRef Certificate => KubeObjectRef.FromManifest(inputs.Spec.Certificate);

        /// <summary>The Secret that cert-manager writes.</summary>
        public KubeObjectRef Secret => new("v1", "Secret", inputs.Certificate.Namespace, inputs.Certificate.Name);

        /// <summary>The name of the Certificate in messages.</summary>
        public string Where => $"Certificate \"{inputs.Certificate.Namespace}/{inputs.Certificate.Name}\"";
    }
}
