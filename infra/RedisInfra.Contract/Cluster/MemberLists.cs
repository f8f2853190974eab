using RedisInfra.Contract.Documents;
using RedisInfra.Redis.ClusterNodes;

namespace RedisInfra.Contract.Cluster;

/// <summary>The JSON files that a component writes for the agents of a cluster.</summary>
public static class MemberLists
{
    /// <summary>The file with the declared members.</summary>
    public static string Write(IEnumerable<ListedMember> members) =>
        Document.WriteIndented(new MemberList([.. members]));

    /// <summary>The file with the addresses for external clients.</summary>
    public static string Write(IEnumerable<ExternalAddress> addresses) =>
        Document.WriteIndented(new AddressList([.. addresses]));

    /// <summary>Reads the declared members.</summary>
    /// <exception cref="IOException">The file is malformed.</exception>
    public static IReadOnlyList<ListedMember> ReadMembers(string json) =>
        Document.Read<MemberList>(json).OrFail("the list of members")!.Members;

    /// <summary>Reads the addresses for external clients. The file is empty if there are none.</summary>
    /// <exception cref="IOException">The file is malformed.</exception>
    public static IReadOnlyList<ExternalAddress> ReadAddresses(string json) =>
        json == "" ? [] : Document.Read<AddressList>(json).OrFail("the list of addresses")!.Addresses;

    private sealed record MemberList(IReadOnlyList<ListedMember> Members) : IDocument;

    private sealed record AddressList(IReadOnlyList<ExternalAddress> Addresses) : IDocument;
}

/// <summary>A declared member in the list that the pods of a cluster mount.</summary>
/// <param name="Shard">The number of its shard.</param>
/// <param name="Host">The DNS name of its pod.</param>
public sealed record ListedMember(int Shard, string Host);

/// <summary>What a member reports to clients outside of the Kubernetes cluster.</summary>
/// <param name="Pod">The name of the member's pod.</param>
/// <param name="Host">The name that the member reports.</param>
/// <param name="Ip">With node ports, the IP at which other members reach these ports; null without node ports.</param>
/// <param name="Port">The member's node port without TLS; 0 if it has none.</param>
/// <param name="TlsPort">The member's node port with TLS; 0 if it has none.</param>
public sealed record ExternalAddress(string Pod, string Host, string? Ip = null, int Port = 0, int TlsPort = 0)
{
    /// <summary>Whether a node reports this address.</summary>
    public bool IsOf(NodeRecord node) =>
        node.Hostname == Host && (Ip is null || node.Port == Port || node.Port == TlsPort);
}
