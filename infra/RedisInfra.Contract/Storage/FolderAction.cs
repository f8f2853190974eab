namespace RedisInfra.Contract.Storage;

/// <summary>What an agent does with a data folder before its server starts.</summary>
public enum FolderAction
{
    /// <summary>The agent starts no server, and changes nothing in the folder.</summary>
    Refuse,

    /// <summary>The agent uses the folder as it is.</summary>
    Use,

    /// <summary>The agent writes a record of its own, and keeps the files if there are any.</summary>
    Adopt,

    /// <summary>The agent moves the files into a subfolder, and writes a record of its own.</summary>
    Discard,
}
