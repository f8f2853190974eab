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

    /// <summary>Running pods stay, and new ones are never scheduled.</summary>
    private const string Held = """
        { "spec": {
            "updateStrategy": { "type": "OnDelete", "rollingUpdate": null },
            "template": { "spec": { "schedulingGates": [ { "name": "redisinfra.io/taken-over" } ] } } } }
        """;

    private readonly AliasServices _aliases = new(client, inputs.Kubernetes, inputs.Routes);

    /// <summary>The record as this run knows it. The API server refuses to replace another version.</summary>
    private JsonObject? _known;

    private KubernetesSettings Own => inputs.Kubernetes;

    private TakeoverRequest Request => inputs.Request;

    private bool IsTls => Request.Tls || Request.TlsSecret is not null;

    private ObjectText Place => Own.Own("Secret", "takeover");

    public Task<ServerAccess> SourceAsync(CancellationToken token) => AskAsync(async () =>
    {
        var directory = await client.DirectoryAsync(Request.Namespace, token);
        return Request.Deployment is { } name ? await OfDeploymentAsync(directory, name, token) : new()
        {
            Directory = directory,
            Pods = Tunnels(directory),
            Login = inputs.Password is { Length: > 0 } password ? new(Request.User, password) : null,
            SentinelLogin = inputs.SentinelPassword is { Length: > 0 } other ? new(null, other) : null,
            Tls = Request.TlsSecret is { } secret
                ? TlsSettings.FromSecret(await client.SecretAsync(Request.Namespace, secret, token))
                : Request.Tls ? new() : null,
        };
    });

    public Task<(ServerAccess Access, ServerSeeds Seeds)> TargetAsync(CancellationToken token) => AskAsync(async () =>
    {
        var directory = await client.DirectoryAsync(Own.Namespace, token);
        return (await OfDeploymentAsync(directory, Own.Deployment!, token),
            ServerSeeds.OfDeployment(directory, Own.Deployment!));
    });

    public Task<TakeoverRecord?> ReadAsync(CancellationToken token) => AskAsync(async () =>
    {
        var secret = await client.GetAsync("v1", Place.Kind, Place.Namespace, Place.Name, token);
        _known = secret;
        return secret.SecretText(Entry) is { } text
            ? JsonSerializer.Deserialize(text, TakeoverJson.Default.TakeoverRecord) : null;
    });

    public Task WriteAsync(TakeoverRecord? record, CancellationToken token) => AskAsync(async () =>
    {
        if (record is null)
        {
            var known = new DeleteOptions { ResourceVersion = _known?.ResourceVersion() };
            return await client.DeleteAsync("v1", Place.Kind, Place.Namespace, Place.Name, known, token);
        }

        var json = JsonSerializer.Serialize(record, TakeoverJson.Default.TakeoverRecord);
        var data = ObjectFacts.SecretData(KeyValuePair.Create(Entry, json));
        var secret = DeploymentLabels.On(Place.With(DeploymentLabels.Common(Own), "data", data), Own);
        // A version that no object has only allows to create it.
        secret["metadata"]!["resourceVersion"] = _known?.ResourceVersion() ?? "1";
        if (_known is not null)
            secret["metadata"]!["uid"] = _known.Uid();
        _known = await client.ApplyAsync(secret, new() { Force = true }, token);
        return true;
    });

    public Task<ClientFindings> CheckClientsAsync(
        ServerAccess access, Installation source, CancellationToken token) => AskAsync(async () =>
    {
        var aliases = await _aliases.ReadAsync(IsTls, token);
        var found = new ClientRules(Request, source, access.Directory, aliases).Check(
            await KnowsPasswordsAsync(access, source, token),
            IsTls || aliases.Any(alias => ServicePort.Read(alias.Service).Any(port => port.IsTls)));
        List<Diagnostic> refusals = [.. found.Refusals];
        foreach (var alias in aliases.Where(alias => alias.IsForeign && found.Refusals.Count == 0))
        {
            try
            {
                await _aliases.ApplyAsync(alias, isDryRun: true, token);
                await _aliases.EndpointsAsync(alias, token);
            }
            catch (KubeException refusal)
            {
                refusals.Add(TakeoverErrors.ServiceNotSwitchable.At(
                    Request.Target.Name, $"The Service {alias} can't be switched: {refusal.Message.TrimEnd('.')}."));
            }
        }

        return found with { Refusals = refusals };
    });

    public async Task SwitchAsync(TakeoverRecord record, CancellationToken token)
    {
        var pods = client.ListAsync(
            "v1", "Pod", Own.Namespace, new KubeSelector($"app.kubernetes.io/instance={Own.Deployment}"), token);
        var aliases = await _aliases.ReadAsync(IsTls, token);
        await Concurrently.ForEachAsync(aliases, async alias =>
        {
            await _aliases.ApplyAsync(alias, isDryRun: false, token);
            await _aliases.AwaitAsync(alias, (await pods).Items.Select(pod => pod.Name()).ToHashSet(), time, token);
        });
        var hasSentinels = aliases.Any(one => ServicePort.Read(one.Service).Any(port => port.Kind == PortKind.Sentinel));
        await Task.Delay(TakeoverPlanner.WaitForNodes(hasSentinels), time, token);
        foreach (var selector in record.Proxies)
        {
            // Their workloads replace them. A pod without one is the user's to delete.
            var proxies = await client.ListAsync("v1", "Pod", Request.Namespace, new KubeSelector(selector), token);
            await Concurrently.ForEachAsync(
                proxies.Items.Where(pod => pod["metadata"]?["ownerReferences"] is not null),
                pod => client.DeleteAsync(
                    "v1", "Pod", Request.Namespace, pod.Name(), new() { GracePeriodSeconds = 1 }, token));
        }
    }

    public Task HoldAsync(string statefulSet, CancellationToken token) => AskAsync(() => client.PatchAsync(
        "apps/v1", "StatefulSet", Request.Namespace, statefulSet, JsonNode.Parse(Held)!.AsObject(), new(), token));

    private static async Task<T> AskAsync<T>(Func<Task<T>> ask)
    {
        try
        {
            return await ask();
        }
        catch (KubeException failure)
        {
            throw new IOException(failure.Message, failure);
        }
    }

    /// <summary>Nobody knows the password of clients if another user reads the source. That counts as yes.</summary>
    private async Task<bool> KnowsPasswordsAsync(ServerAccess access, Installation source, CancellationToken token)
    {
        var password = Request.Deployment is not { } name ? (Request.User is null ? access.Login?.Password : null)
            : (await client.GetAsync("v1", "Secret", Request.Namespace, $"{name}-auth", token))?.SecretTexts()
                .ToDictionary().GetValueOrDefault("password");
        var sentinel = Request.Target.MasterName is null ? null
            : source.Servers.FirstOrDefault(server => server.Watches is not null);
        return await IsAmongAsync(inputs.OwnPasswords, source.Masters[0], password) && (sentinel is null
            || await IsAmongAsync(inputs.OwnSentinelPasswords, sentinel, access.SentinelLogin?.Password ?? password));

        async Task<bool> IsAmongAsync(IReadOnlyList<string> own, FoundServer server, string? old) =>
            (await access.IsOpenAsync(server.Location, token) ? "" : old) is not { } used || own.Contains(used);
    }

    private PodConnector Tunnels(PodDirectory directory) => new(client, directory.Namespace);

    /// <summary>The pods of RedisInfra mount the password of a user that may do everything.</summary>
    private async Task<ServerAccess> OfDeploymentAsync(PodDirectory directory, string name, CancellationToken token)
    {
        var access = new ServerAccess { Directory = directory, Pods = Tunnels(directory) };
        if (directory.OfDeployment(name).Select(pod => directory.Pod(pod.Place)).FirstOrDefault() is not { } first)
            return access;
        var files = await PodAgent.FilesAsync(client, first, token);
        return access with
        {
            Login = new(PodLayout.AdminUser, files.GetValueOrDefault(PodLayout.Credential, "").TrimEnd('\n')),
            Pods = Tunnels(directory).WithMountedTls(files),
        };
    }
}
