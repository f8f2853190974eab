namespace RedisInfra.Contract.Backups.Format;

/// <summary>What is wrong with the signature of a file.</summary>
public enum SignatureFault
{
    /// <summary>The signature is valid, or no key is declared.</summary>
    None,

    /// <summary>The file has no signature. It was written without a key, or is forged.</summary>
    Missing,

    /// <summary>The file was signed with another key or for another backup, or has been changed.</summary>
    Wrong,
}
