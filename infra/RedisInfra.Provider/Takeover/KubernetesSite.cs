using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Admin.Takeover;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Takeover;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Takeover;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Provider.Takeover;

/// <summary>A takeover on Kubernetes: tunnels to pods, a Secret for the record, and Services for clients.</summary>
internal sealed class KubernetesSite(KubeClient client, TakeoverInputs inputs, TimeProvider time) : ITakeoverSite
{
    private const string Entry = "record";

    /// <summary>
    /// The patch that freezes a StatefulSet of the source: running pods stay, and new pods are never scheduled.
    /// </summary>
    private const string HoldPatch = """
        { "spec": {
            "updateStrategy": { "type": "OnDelete", "rollingUpdate": null },
            "template": { "spec": { "schedulingGates": [ { "name": "redisinfra.io/taken-over" } ] } } } }
        """;

    private readonly AliasServices _aliases = new(client, inputs.Kubernetes, inputs.Routes);

    /// <summary>
    /// The record's Secret as this run last read or wrote it; null if it didn't exist. Writes send its resourceVersion,
    /// so the API server refuses them if somebody else has changed the record.
    /// </summary>
    private JsonObject? _known;

    private KubernetesSettings Own => inputs.Kubernetes;

    private TakeoverRequest Request => inputs.Request;

    private bool IsTls => Request.Tls || Request.TlsSecret is not null;

    private KubeObjectRef SecretRef => Own.AddressOf("Secret", "takeover");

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
            return (access, ServerSeeds.OfDeployment(directory, Own.Deployment!));
        });

    public Task<TakeoverRecord?> ReadAsync(CancellationToken cancellationToken) => CallApiAsync(async () =>
    {
        var secret = await client.GetAsync(
            "v1", SecretRef.Kind, SecretRef.Namespace, SecretRef.Name, cancellationToken);
        _known = secret;
        return secret.SecretText(Entry) is { } text
            ? JsonSerializer.Deserialize(text, TakeoverJson.Default.TakeoverRecord) : null;
    });

    public Task WriteAsync(TakeoverRecord? record, CancellationToken cancellationToken) => CallApiAsync(async () =>
    {
        if (record is null)
        {
            var known = new DeleteOptions { ResourceVersion = _known?.ResourceVersion() };
            return await client.DeleteAsync(
                "v1", SecretRef.Kind, SecretRef.Namespace, SecretRef.Name, known, cancellationToken);
        }

        var json = JsonSerializer.Serialize(record, TakeoverJson.Default.TakeoverRecord);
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
        var found = new ClientRules(Request, source, access.Directory, aliases).Check(
            await KnowsPasswordsAsync(access, source, cancellationToken),
            IsTls || aliases.Any(alias => ServicePort.Read(alias.Service).Any(port => port.IsTls)));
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

        return found with { Refusals = refusals, PoolPorts = poolPorts };
    });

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
        await Task.Delay(TakeoverPlanner.WaitForNodes(hasSentinels), time, cancellationToken);
        foreach (var selector in record.Proxies)
        {
            // Restart the proxies by deleting their pods, which their workloads replace. The user must delete a pod
            // that has no workload.
            var proxies = await client.ListAsync(
                "v1", "Pod", Request.Namespace, new KubeSelector(selector), cancellationToken);
            await Concurrently.ForEachAsync(
                proxies.Items.Where(pod => pod["metadata"]?["ownerReferences"] is not null),
                pod => client.DeleteAsync(
                    "v1", "Pod", Request.Namespace, pod.Name(), new() { GracePeriodSeconds = 1 }, cancellationToken));
        }
    }

    public Task HoldAsync(string statefulSet, CancellationToken cancellationToken) =>
        CallApiAsync(() => client.PatchAsync(
            "apps/v1", "StatefulSet", Request.Namespace, statefulSet, JsonNode.Parse(HoldPatch)!.AsObject(), new(),
            cancellationToken));

    private static async Task<T> CallApiAsync<T>(Func<Task<T>> call)
    {
        try
        {
            return await call();
        }
        catch (KubeException failure)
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

    /// <summary>Whether the deployment accepts the passwords that clients use for the source.</summary>
    private async Task<bool> KnowsPasswordsAsync(
        ServerAccess access, Installation source, CancellationToken cancellationToken)
    {
        var password = await FindClientPasswordAsync(access, cancellationToken);
        if (!await AcceptsAsync(inputs.OwnPasswords, source.Masters[0], password))
            return false;

        var sentinel = source.Servers.FirstOrDefault(server => server.Watches is not null);
        if (Request.Target.MasterName is null || sentinel is null)
            return true;
        return await AcceptsAsync(inputs.OwnSentinelPasswords, sentinel, access.SentinelLogin?.Password ?? password);

        // A password that isn't known counts as accepted.
        async Task<bool> AcceptsAsync(IReadOnlyList<string> declared, FoundServer server, string? oldPassword)
        {
            var used = await access.IsOpenAsync(server.Location, cancellationToken) ? "" : oldPassword;
            return used is null || declared.Contains(used);
        }
    }

    /// <summary>Null if the clients' password isn't known, as when another user reads the source.</summary>
    private async Task<string?> FindClientPasswordAsync(ServerAccess access, CancellationToken cancellationToken)
    {
        if (Request.Deployment is not { } name)
            return Request.User is null ? access.Login?.Password : null;
        var secret = await client.GetAsync("v1", "Secret", Request.Namespace, $"{name}-auth", cancellationToken);
        return secret?.SecretTexts().ToDictionary().GetValueOrDefault("password");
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
