using RedisInfra.Contract.Documents;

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
