using System.Collections.Immutable;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Pulumi.Experimental;
using Pulumi.Hosting;

namespace Pulumi.Rpc;

/// <summary>The engine's resource monitor at an address.</summary>
internal sealed class MonitorClient(string address, IEngine engine) : IMonitor
{
    private readonly RpcClient _client = new(address, "ResourceMonitor");

    public async Task<RegisterResponse> RegisterResourceAsync(RegisterRequest request)
    {
        var reply = await CallAsync<RegisterReply>("RegisterResource", ToCall(request)).ConfigureAwait(false);
        var hasNoId = request.Custom && (reply.Outcome != 0 || reply.Id is "" or WireValues.Unknown);
        return new(reply.Urn, hasNoId ? null : reply.Id, reply.Outputs.ToBag());
    }

    public async Task<RegisterResponse> ReadResourceAsync(RegisterRequest request, string id)
    {
        var reply = await CallAsync<ResourceOutputs>("ReadResource", new LookUpCall
        {
            Id = id,
            Type = request.Type,
            Name = request.Name,
            Parent = request.ParentUrn,
            Inputs = request.Inputs.ToWire(),
            Dependencies = { request.Dependencies },
            Provider = request.Provider,
            Version = VersionOf(request),
            DownloadUrl = request.PluginDownloadUrl,
            SecretOutputs = { request.AdditionalSecretOutputs },
            AcceptsSecrets = true,
            AcceptsReferences = true,
        }).ConfigureAwait(false);
        return new(reply.Urn, id, reply.Outputs.ToBag());
    }

    public async Task<ImmutableDictionary<string, PropertyValue>> GetResourceAsync(string urn)
    {
        var arguments = new Struct { Fields = { ["urn"] = Value.ForString(urn) } };
        var call = new FunctionCall { Token = IMonitor.GetResource, Arguments = arguments };
        return (await CallAsync<FunctionReply>("Invoke", call).ConfigureAwait(false)).Result.ToBag();
    }

    public Task RegisterResourceOutputsAsync(string urn, ImmutableDictionary<string, PropertyValue> outputs) =>
        CallAsync<Empty>("RegisterResourceOutputs", new ResourceOutputs { Urn = urn, Outputs = outputs.ToWire() });

    public Task LogAsync(LogRequest message) => engine.LogAsync(message);

    private static RegisterCall ToCall(RegisterRequest request)
    {
        var call = new RegisterCall
        {
            Type = request.Type,
            Name = request.Name,
            Parent = request.ParentUrn,
            Custom = request.Custom,
            Inputs = request.Inputs.ToWire(),
            Dependencies = { request.Dependencies },
            Provider = request.Provider,
            Version = VersionOf(request),
            DownloadUrl = request.PluginDownloadUrl,
            DeleteFirst = request.DeleteBeforeReplace ?? false,
            DeleteFirstIsSet = request.DeleteBeforeReplace is not null,
            DeletedWith = request.DeletedWith,
            ImportId = request.ImportId,
            IgnoreChanges = { request.IgnoreChanges },
            ReplaceOnChanges = { request.ReplaceOnChanges },
            SecretOutputs = { request.AdditionalSecretOutputs },
            Aliases = { request.Aliases.Select(ToWire) },
            Timeouts = new()
            {
                Create = ToWire(request.CreateTimeout),
                Update = ToWire(request.UpdateTimeout),
                Delete = ToWire(request.DeleteTimeout),
            },
            AcceptsSecrets = true,
            AcceptsReferences = true,
            AcceptsPartialValues = true,
            AcceptsOutcome = true,
            HasAliasParts = true,
        };
        foreach (var (name, urns) in request.PropertyDependencies)
            call.InputDependencies[name] = new() { Urns = { urns } };
        if (request.Protect is { } protect)
            call.Protect = protect;
        if (request.RetainOnDelete is { } retain)
            call.Retain = retain;
        return call;
    }

    private static string VersionOf(RegisterRequest request) =>
        request.Version.Length > 0 ? request.Version : PluginVersions.Of(request.Type);

    private static string ToWire(TimeSpan? time) => time is { } given ? $"{(long)given.TotalMilliseconds}ms" : "";

    private static FormerName ToWire(AliasRequest alias)
    {
        if (alias.Urn is not null)
            return new() { Urn = alias.Urn };
        var parts = new FormerParts
        {
            Name = alias.Name ?? "",
            Type = alias.Type ?? "",
            Stack = alias.Stack ?? "",
            Project = alias.Project ?? "",
        };
        if (alias.ParentUrn is not null)
            parts.Parent = alias.ParentUrn;
        else if (alias.NoParent)
            parts.NoParent = true;
        return new() { Parts = parts };
    }

    private async Task<T> CallAsync<T>(string method, IMessage call) where T : IMessage, new()
    {
        try
        {
            return await _client.CallAsync<T>(method, call).ConfigureAwait(false);
        }
        catch (RpcException e)
        {
            // The engine shuts its monitor down when a step has failed or the run is cancelled, and says so itself.
            throw e.Status is RpcStatus.Unavailable or RpcStatus.Cancelled
                ? new HostStoppedException() : new RunException(e.Message, e);
        }
    }
}
