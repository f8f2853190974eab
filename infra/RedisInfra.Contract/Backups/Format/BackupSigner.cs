using System.Security.Cryptography;
using System.Text;

namespace RedisInfra.Contract.Backups.Format;

/// <summary>
/// Signs the JSON files of encrypted backups, so that nobody without the key can write or change one. The signature is
/// the first property of the file. It covers the rest of the text and the file's path, which contains the backup's id.
/// A manifest has the SHA-256 of each snapshot, so its signature covers those, too.
/// </summary>
/// <param name="encryptionKey">The key that also encrypts the snapshots.</param>
public sealed class BackupSigner(string encryptionKey)
{
    private const string Prefix = "{\n  \"hmac\": \"";
    private const string Suffix = "\",";
    private const int SignatureLength = 2 * HMACSHA256.HashSizeInBytes;
    private const int FingerprintDigits = 16;

    /// <summary>
    /// Anybody who can read the backup storage can test guesses of the key against a signature, so deriving the key
    /// must be slow. The number is OWASP's recommendation.
    /// </summary>
    private const int Iterations = 600_000;

    private readonly byte[] _key = Rfc2898DeriveBytes.Pbkdf2(
        encryptionKey, "redisinfra backup signature 1"u8, Iterations, HashAlgorithmName.SHA256,
        HMACSHA256.HashSizeInBytes);

    /// <summary>
    /// Names the key, such as "3f9a-1c07-55be-d210". It is no secret: it comes from the derived key, so testing a guess
    /// against it is as slow as testing one against a signature.
    /// </summary>
    public string Fingerprint
    {
        get
        {
            var digits = Convert.ToHexStringLower(SHA256.HashData(_key))[..FingerprintDigits];
            return string.Join('-', digits.Chunk(4).Select(group => new string(group)));
        }
    }

    /// <summary>Adds the signature to a JSON object that has at least one property.</summary>
    /// <param name="path">The path of its file in the folder of the backups: "ID/manifest.json".</param>
    /// <param name="json">Its text.</param>
    public string Sign(string path, string json)
    {
        var signature = HMACSHA256.HashData(_key, Encoding.UTF8.GetBytes($"{path}\n{json}"));
        return Prefix + Convert.ToHexStringLower(signature) + Suffix + json[1..];
    }

    /// <summary>Checks that <see cref="Sign"/> has made exactly this text, with this key and for this path.</summary>
    public SignatureFault Check(string path, string text)
    {
        var headerLength = Prefix.Length + SignatureLength + Suffix.Length;
        if (!text.StartsWith(Prefix, StringComparison.Ordinal) || text.Length < headerLength)
            return SignatureFault.Missing;
        var expected = Sign(path, "{" + text[headerLength..]);
        var isValid = CryptographicOperations.FixedTimeEquals(
            Encoding.UTF8.GetBytes(expected), Encoding.UTF8.GetBytes(text));
        return isValid ? SignatureFault.None : SignatureFault.Wrong;
    }
}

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
