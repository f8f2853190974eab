using RedisInfra.Contract.Servers;

namespace RedisInfra.Agent.Servers.Planning;

/// <summary>The files in a server's folder.</summary>
/// <param name="HasSnapshot">Whether there is a snapshot.</param>
/// <param name="HasAof">Whether there is a complete append-only file: its manifest is written last.</param>
public sealed record DataFiles(bool HasSnapshot, bool HasAof)
{
    /// <summary>Whether parts of an append-only file lack their manifest. A server would overwrite them.</summary>
    public bool HasLooseParts { get; init; }

    /// <summary>Whether the append-only file was switched off by hand, and the snapshot was saved afterwards.</summary>
    public bool IsAofOutdated { get; init; }

    /// <summary>What must be done for the declared persistence. An append-only file is newer than a snapshot.</summary>
    public Conversion ConversionTo(bool isAofDeclared) => (isAofDeclared, HasAof) switch
    {
        (true, false) when HasSnapshot => Conversion.ToAof,
        (false, true) => Conversion.ToSnapshot,
        _ => Conversion.None,
    };
}
