namespace RedisInfra.Model.Servers;

/// <summary>The files in a server's folder.</summary>
/// <param name="HasSnapshot">Whether there is a snapshot.</param>
/// <param name="HasLog">Whether there is a complete append-only file: its manifest is written last.</param>
public sealed record DataFiles(bool HasSnapshot, bool HasLog)
{
    /// <summary>Whether parts of an append-only file lack their manifest. A server would overwrite them.</summary>
    public bool HasLooseParts { get; init; }

    /// <summary>Whether the append-only file was switched off by hand, and the snapshot was saved afterwards.</summary>
    public bool IsLogOutdated { get; init; }

    /// <summary>What must be done for the declared persistence. An append-only file is newer than a snapshot.</summary>
    public Conversion ConversionTo(bool isLogDeclared) => (isLogDeclared, HasLog) switch
    {
        (true, false) when HasSnapshot => Conversion.ToLog,
        (false, true) => Conversion.ToSnapshot,
        _ => Conversion.None,
    };
}
