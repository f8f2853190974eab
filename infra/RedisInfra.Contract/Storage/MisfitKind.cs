namespace RedisInfra.Contract.Storage;

/// <summary>The reasons why a data folder doesn't fit a member.</summary>
public enum MisfitKind
{
    /// <summary>The folder belongs to another deployment or member.</summary>
    OtherOwner,

    /// <summary>The folder has data of another installation of the same deployment.</summary>
    OtherInstallation,

    /// <summary>The folder has data, but no record.</summary>
    NoRecord,

    /// <summary>The data is larger than the declared maxmemory.</summary>
    AboveMaxMemory,

    /// <summary>The declared server couldn't load the data.</summary>
    Unloadable,
}
