using System.Text.Json.Nodes;
using RedisInfra.Admin.Servers;
using RedisInfra.Admin.Takeover;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Takeover;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Model.Takeover.Services;
using RedisInfra.Model.Takeover.Sources;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Provider.Takeover;

/// <summary>A takeover on Kubernetes: tunnels to pods, a Secret for the record, and Services for clients.</summary>
internal sealed class KubernetesSite(IKubeClient client, TakeoverInputs inputs, TimeProvider time) : ITakeoverSite
{
    private const string Entry = "record";

    private readonly AliasServices _aliases = new(client, inputs.Kubernetes, inputs.Routes);
    private readonly OldWorkloads _workloads = new(client, inputs.Request.Namespace, time);
    private readonly TargetCredentials _credentials = new(client, inputs);

    /// <summary>
    /// The record's Secret as this run last read or wrote it; null if it didn't exist. Writes send its resourceVersion,
    /// so the API server refuses them if somebody else has changed the record.
    /// </summary>
    private JsonObject? _known;

    /// <summary>Reaches the agents of the target; null for a site that never empties the target.</summary>
    public AgentCaller? CallAgent { get; init; }

    private KubernetesSettings Own => inputs.Kubernetes;

    private TakeoverRequest Request => inputs.Request;

    private bool IsTls => Request.Tls || Request.TlsSecret is not null;

    private KubeObjectRef SecretRef => Own.AddressOf("Secret", "takeover");

    private SwitchedServices Services => new(client, _aliases, IsTls);

    /// <summary>Null unless the source is a deployment of RedisInfra.</summary>
    private PredecessorSecrets? Secrets =>
        Request.Predecessor is { } predecessor ? new(client, Own, inputs.Routes, predecessor) : null;

    public Task<PodDirectory> SourcePodsAsync(CancellationToken cancellationToken) =>
        CallApiAsync(() => client.DirectoryAsync(Request.Namespace, cancellationToken));

    public Task<ServerAccess> SourceAsync(CancellationToken cancellationToken) => CallApiAsync(async () =>
    {
        var directory = await client.DirectoryAsync(Request.Namespace, cancellationToken);
        if (Request.Deployment is { } name)
            return await OfDeploymentAsync(directory, name, cancellationToken);
        return new ServerAccess
        {
            Directory = directory,
            Pods = Tunnels(directory),
            Login = inputs.Password is { Length: > 0 } password ? new(Request.User, password) : null,
            SentinelLogin = inputs.SentinelPassword is { Length: > 0 } other ? new(null, other) : null,
            Tls = await ReadSourceTlsAsync(cancellationToken),
        };
    });

    public Task<(ServerAccess Access, ServerSeeds Seeds)> TargetAsync(CancellationToken cancellationToken) =>
        CallApiAsync(async () =>
        {
            var directory = await client.DirectoryAsync(Own.Namespace, cancellationToken);
            var access = await OfDeploymentAsync(directory, Own.Deployment!, cancellationToken);
            return (access with { CallAgent = CallAgent }, ServerSeeds.OfDeployment(directory, Own.Deployment!));
        });

    public Task<TakeoverRecord?> ReadAsync(CancellationToken cancellationToken) => CallApiAsync(async () =>
    {
        var secret = await client.GetAsync(SecretRef, cancellationToken);
        _known = secret;
        var text = secret is null ? null : secret.SecretText(Entry) ?? "";
        return Document.Read<TakeoverRecord>(text).OrRefuse(
            $"Secret {SecretRef.Namespace}/{SecretRef.Name}", "The takeover's record",
            Docs.Link("see docs/runbooks/takeover.md#a-lost-record, because the old servers may still refuse writes"));
    });

    public Task WriteAsync(TakeoverRecord? record, CancellationToken cancellationToken) => CallApiAsync(async () =>
    {
        if (record is null)
        {
            var known = new DeleteOptions { ResourceVersion = _known?.ResourceVersion() };
            return await client.DeleteAsync(
                "v1", SecretRef.Kind, SecretRef.Namespace, SecretRef.Name, known, cancellationToken);
        }

        var json = Document.Write(record);
        var data = ObjectFacts.SecretData(KeyValuePair.Create(Entry, json));
        var secret = DeploymentLabels.On(SecretRef.With(DeploymentLabels.Common(Own), "data", data), Own);
        // If no Secret was read, send a resourceVersion that no object has: the request can then only create the
        // Secret.
        secret["metadata"]!["resourceVersion"] = _known?.ResourceVersion() ?? "1";
        if (_known is not null)
            secret["metadata"]!["uid"] = _known.Uid();
        _known = await client.ApplyAsync(secret, new() { Force = true }, cancellationToken);
        return true;
    });

    public Task<ClientFindings> CheckClientsAsync(
        ServerAccess access, Installation source, CancellationToken cancellationToken) => CallApiAsync(async () =>
    {
        var poolPorts = ServerSeeds.PoolPortsOf(Request);
        var aliases = await _aliases.ReadAsync(IsTls, poolPorts, cancellationToken);
        var usesTls = IsTls || aliases.Any(alias => ServicePort.Read(alias.Service).Any(port => port.IsTls));
        var needsOtherCa = usesTls && await _credentials.HasOtherCaAsync(cancellationToken);
        var found = new SourceClientRules(Request, source, access.Directory, aliases).Check(needsOtherCa);
        List<Diagnostic> refusals = [.. found.Refusals];
        foreach (var alias in aliases.Where(alias => alias.IsForeign && found.Refusals.Count == 0))
        {
            try
            {
                await _aliases.ApplyAsync(alias, isDryRun: true, cancellationToken);
                await _aliases.EndpointsAsync(alias, cancellationToken);
            }
            catch (KubeException refusal)
            {
                refusals.Add(TakeoverErrors.ServiceNotSwitchable.At(
                    Request.Target.Name, $"The Service {alias} can't be switched: {refusal.Message.TrimEnd('.')}."));
            }
        }

        var takesServices = aliases.Any(alias => alias.IsForeign);
        if (takesServices && Secrets is { } secrets && !await secrets.KeepsServicesAsync(cancellationToken))
        {
            refusals.Add(TakeoverErrors.ServiceNotSwitchable.At(
                Request.Target.Name,
                $"Until an update has applied keepServices, removing {Request.Deployment} deletes its Services.",
                remedy: $"Set keepServices on {Request.Deployment}, and run up while takeover.rehearse is still set."));
        }

        var census = await client.CensusAsync(access.Directory, aliases, Request.Target.Admission, cancellationToken);
        return found with { Refusals = refusals, PoolPorts = poolPorts, Census = census };
    });

    public Task<IReadOnlyList<TargetLogin>> ReadLoginsAsync(CancellationToken cancellationToken) =>
        CallApiAsync(() => _credentials.ReadLoginsAsync(cancellationToken));

    public async Task SwitchAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        var pods = client.ListAsync(
            "v1", "Pod", Own.Namespace, new KubeSelector($"app.kubernetes.io/instance={Own.Deployment}"),
            cancellationToken);
        var aliases = await _aliases.ReadAsync(IsTls, record.PoolPorts, cancellationToken);
        await Concurrently.ForEachAsync(aliases, async alias =>
        {
            await _aliases.ApplyAsync(alias, isDryRun: false, cancellationToken);
            await _aliases.AwaitAsync(
                alias, (await pods).Items.Select(pod => pod.Name()).ToHashSet(), time, cancellationToken);
        });
        var hasSentinels = aliases.Any(alias => alias.Plan.HasSentinelClients);
        await Task.WhenAll(
            Task.Delay(TakeoverPlanner.WaitForNodes(hasSentinels), time, cancellationToken),
            Secrets?.HandOverAsync(record, cancellationToken) ?? Task.CompletedTask);
        foreach (var selector in record.Proxies)
            await RestartProxiesAsync(Request.Namespace, selector, cancellationToken);
    }

    public Task<TakeoverRecord> AddOldObjectsAsync(TakeoverRecord record, CancellationToken cancellationToken) =>
        CallApiAsync(async () => record with
        {
            Services = await Services.ReadBeforeSwitchAsync(cancellationToken),
            Secrets = Secrets is { } secrets ? await secrets.ReadBeforeSwitchAsync(cancellationToken) : [],
        });

    public Task<IReadOnlyList<ServiceDrift>> FindDriftAsync(
        TakeoverRecord record, CancellationToken cancellationToken) =>
        CallApiAsync(() => Services.FindDriftAsync(record, cancellationToken));

    public Task RouteAsync(TakeoverRecord record, ClientRoute route, CancellationToken cancellationToken) =>
        CallApiAsync(async () =>
        {
            await (route switch
            {
                ClientRoute.Target => Services.RouteToTargetAsync(record, cancellationToken),
                ClientRoute.Nowhere => Services.RouteNowhereAsync(record, cancellationToken),
                _ => ReturnToSourceAsync(record, cancellationToken),
            });
            await Task.Delay(TakeoverPlanner.WaitForNodes(hasSentinels: true), time, cancellationToken);
        });

    public Task CheckStopAsync(OldWorkload workload, CancellationToken cancellationToken) =>
        CallApiAsync(async () =>
        {
            try
            {
                await _workloads.CheckAsync(workload, cancellationToken);
            }
            catch (KubeException refusal) when ((int)refusal.Status is >= 400 and < 500)
            {
                throw new DiagnosticException(TakeoverErrors.CannotStop.At(
                    Request.Target.Name,
                    $"The {workload} couldn't be stopped after the switch: {refusal.Message.TrimEnd('.')}."));
            }
        });

    public Task GateAsync(OldWorkload workload, CancellationToken cancellationToken) =>
        CallApiAsync(() => _workloads.GateAsync(workload, cancellationToken));

    public Task StopAsync(OldWorkload workload, CancellationToken cancellationToken) =>
        CallApiAsync(() => _workloads.StopAsync(workload, cancellationToken));

    public Task StartAsync(TakeoverRecord record, CancellationToken cancellationToken) => CallApiAsync(async () =>
    {
        var later = new OldPods(record, await SourcePodsAsync(cancellationToken)).WithoutRole();
        await Concurrently.ForEachAsync(
            record.Workloads, workload => _workloads.StartAsync(workload, later, cancellationToken));
    });

    public Task<bool> ReleaseAsync(OldWorkload workload, CancellationToken cancellationToken) =>
        CallApiAsync(() => _workloads.ReleaseAsync(workload, cancellationToken));

    public Task<IReadOnlyList<(string Kind, string Name)>> FindExistingAsync(
        IEnumerable<(string Kind, string Name)> objects, CancellationToken cancellationToken) =>
        CallApiAsync(() => _workloads.FindExistingAsync(objects, cancellationToken));

    private async Task ReturnToSourceAsync(TakeoverRecord record, CancellationToken cancellationToken)
    {
        await Services.RouteToSourceAsync(record, cancellationToken);
        if (Secrets is { } secrets)
            await secrets.GiveBackAsync(record, cancellationToken);
        var ownProxies = $"{DeploymentLabels.CommonSelector(Own)},app.kubernetes.io/name=twemproxy";
        await RestartProxiesAsync(Own.Namespace, ownProxies, cancellationToken);
    }

    /// <summary>
    /// Disconnects the clients of twemproxy by deleting its pods, which their workloads replace. The user must delete a
    /// pod that has no workload.
    /// </summary>
    private async Task RestartProxiesAsync(string @namespace, string selector, CancellationToken cancellationToken)
    {
        var proxies = await client.ListAsync("v1", "Pod", @namespace, new KubeSelector(selector), cancellationToken);
        await Concurrently.ForEachAsync(
            proxies.Items.Where(pod => pod["metadata"]?["ownerReferences"] is not null),
            pod => client.DeleteAsync(
                "v1", "Pod", @namespace, pod.Name(), new() { GracePeriodSeconds = 1 }, cancellationToken));
    }

    private static async Task CallApiAsync(Func<Task> call) => await CallApiAsync(async () =>
    {
        await call();
        return true;
    });

    private static async Task<T> CallApiAsync<T>(Func<Task<T>> call)
    {
        try
        {
            return await call();
        }
        catch (Exception failure) when (failure is KubeException or TimeoutException)
        {
            throw new IOException(failure.Message, failure);
        }
    }

    private async Task<TlsSettings?> ReadSourceTlsAsync(CancellationToken cancellationToken)
    {
        if (Request.TlsSecret is { } secret)
            return TlsSettings.FromSecret(await client.SecretAsync(Request.Namespace, secret, cancellationToken));
        return Request.Tls ? new TlsSettings() : null;
    }

    private PodConnector Tunnels(PodDirectory directory) => new(client, directory.Namespace);

    /// <summary>
    /// The access to a RedisInfra deployment. It uses the password of the admin user, which the deployment's pods
    /// mount.
    /// </summary>
    private async Task<ServerAccess> OfDeploymentAsync(
        PodDirectory directory, string name, CancellationToken cancellationToken)
    {
        var access = new ServerAccess { Directory = directory, Pods = Tunnels(directory) };
        if (directory.OfDeployment(name).Select(pod => directory.Pod(pod.Location)).FirstOrDefault() is not { } first)
            return access;
        var files = await PodAgent.FilesAsync(client, directory.Namespace, first.AccessSecrets, cancellationToken);
        return access with
        {
            Login = new(PodLayout.AdminUser, files.GetValueOrDefault(PodLayout.Credential, "").TrimEnd('\n')),
            Pods = Tunnels(directory).WithMountedTls(files),
        };
    }
}
