namespace RedisInfra.Agent.Backups.Planning;

/// <summary>The reasons why a server doesn't load an RDB file.</summary>
public enum LoadFault
{
    /// <summary>The server has refused the file, and its log doesn't say why.</summary>
    Unknown,

    /// <summary>The file is from a newer version, or from the other engine.</summary>
    Format,

    /// <summary>The file has data of a module that the server lacks.</summary>
    Module,

    /// <summary>The file has keys in a database that the server lacks.</summary>
    Databases,

    /// <summary>The keys need more memory than the server has.</summary>
    Memory,

    /// <summary>The file's content is invalid.</summary>
    Corrupt,
}
