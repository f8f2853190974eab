using Google.Protobuf.WellKnownTypes;
using Pulumi.Experimental;

namespace Pulumi.Rpc;

/// <summary>The engine at an address.</summary>
internal sealed class EngineClient(string address) : IEngine
{
    private readonly RpcClient _client = new(address, "Engine");

    public Task LogAsync(LogRequest message) => _client.CallAsync<Empty>("Log", new LogCall
    {
        Severity = (int)message.Severity,
        Text = message.Message,
        Urn = message.Urn?.ToString() ?? "",
        Stream = message.StreamId,
        Ephemeral = message.Ephemeral,
    });

    public Task RequirePulumiVersionAsync(string pulumiVersionRange) =>
        _client.CallAsync<Empty>("RequirePulumiVersion", new VersionCall { Range = pulumiVersionRange });
}
