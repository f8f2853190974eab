using System.Text.Json.Serialization;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Cluster.Members;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>
/// A question of one agent of a cluster to another, or the answer. It has nothing secret, and is signed with the
/// password of the deployment's administrator. Agents of the previous version still run during an update, so names
/// never change.
/// </summary>
internal sealed partial record NodeMessage
{
    /// <summary>The cluster-node-timeout of a member that has left its cluster.</summary>
    public const string Retired = "1000000000";

    public const string NodeTimeout = "cluster-node-timeout", NoFailover = "cluster-replica-no-failover";

    /// <summary>Random in a question. The answer repeats it, so an old answer can't be used again.</summary>
    public string? Nonce { get; init; }

    /// <summary>In an answer: the host name of the sender.</summary>
    public string? Host { get; init; }

    /// <summary>From an answer. One order may repeat it, so an old order can't be used again.</summary>
    public string? Ticket { get; init; }

    /// <summary>In a question: how the receiver should take over.</summary>
    public NodeStep? Order { get; init; }

    /// <summary>With an order: by the id of a destination, the slots of which it has some keys already.</summary>
    public Dictionary<string, string>? Migrating { get; init; }

    /// <summary>What the server says; null if it doesn't, or loads its data.</summary>
    public string? Info { get; init; }

    public string? Nodes { get; init; }

    /// <summary>Whether no server runs, and there is no data for one.</summary>
    public bool IsEmpty { get; init; }

    public bool IsNew { get; init; }

    public bool Declines { get; init; }

    public bool HasDiskError { get; init; }

    /// <summary>Asks a server.</summary>
    /// <param name="send">Sends commands at once. Errors are among the replies.</param>
    public static async Task<NodeMessage> OfServerAsync(Func<RespCommand[], Task<RespValue[]>> send)
    {
        var replies = await send(
        [
            RespCommand.Of("CLUSTER", "NODES"), RespCommand.Of("CLUSTER", "INFO"),
            RespCommand.Of("INFO", "replication", "persistence", "memory", "keyspace"),
            RespCommand.Of("CONFIG", "GET", NodeTimeout, NoFailover), RespCommand.Of("PING"),
        ]);

        return replies[..4].Any(reply => reply.IsError) || InfoText.Parse(replies[2].Text).Number("loading") == 1
            ? new() : new()
            {
                Nodes = replies[0].Text,
                Info = $"{replies[1].Text}\n{replies[2].Text}",
                Declines = replies[3].Items.Any(value => value.Text is "yes" or Retired),
                HasDiskError = replies[4].ErrorCode == "MISCONF",
            };
    }

    public static string[] CommandFor(NodeStep order) => order switch
    {
        NodeStep.Elect => ["CLUSTER", "FAILOVER", "FORCE"],
        NodeStep.TakeOver => ["CLUSTER", "FAILOVER", "TAKEOVER"],
        _ => ["CLUSTER", "FAILOVER"],
    };

    /// <summary>Null unless the line is a message that was signed with this password.</summary>
    public static NodeMessage? Read(ReadOnlySpan<byte> line, string password) =>
        SignedLine.Read(line, password, NodeJson.Default.NodeMessage);

    /// <summary>Null if the member may have data that it doesn't tell of.</summary>
    public NodeReport? ToReport() => (Info, Nodes) is ({ } info, { } nodes)
        ? NodeReport.Of(InfoText.Parse(info), nodes) with { Declines = Declines, HasDiskError = HasDiskError }
        : IsEmpty ? new(Nodes: null) { IsNew = IsNew } : null;

    public byte[] Write(string password) => SignedLine.Write(this, password, NodeJson.Default.NodeMessage);

    [JsonSourceGenerationOptions(UseStringEnumConverter = true, GenerationMode = JsonSourceGenerationMode.Metadata)]
    [JsonSerializable(typeof(NodeMessage))]
    private sealed partial class NodeJson : JsonSerializerContext;
}
