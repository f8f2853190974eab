using System.Text.RegularExpressions;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Contract.Backups.Format;

/// <summary>
/// The encryption key of backups, and the rule that it never changes unnoticed. Keys are compared by their
/// <see cref="BackupSigner.Fingerprint"/>.
/// </summary>
public static partial class BackupKey
{
    /// <summary>Stands for the fingerprint if there is no key.</summary>
    public const string None = "none";

    /// <summary>The entry of the user's Secret with the key, and the name of that Secret's volume.</summary>
    public const string Entry = "key";

    /// <summary>The key in a file or in the entry of a Secret; null if it is empty.</summary>
    public static string? Read(Stream content)
    {
        using var reader = new StreamReader(content);
        // Files and kubectl add a line break that nobody means to be part of the key.
        var key = reader.ReadToEnd().TrimEnd('\r', '\n');
        return key == "" ? null : key;
    }

    /// <summary>Whether a string has the form of a fingerprint.</summary>
    public static bool IsFingerprint(string text) => Fingerprint().IsMatch(text);

    /// <summary>"the key with the fingerprint …", or "no key".</summary>
    public static string Describe(string fingerprint) =>
        fingerprint == None ? "no key" : $"the key with the fingerprint {fingerprint}";

    /// <summary>The refusal of a key that isn't the required one; null if it is, or if none is required yet.</summary>
    /// <param name="where">The backups, in messages.</param>
    /// <param name="found">The fingerprint of the key that Jobs get now, or <see cref="None"/>.</param>
    /// <param name="required">See <see cref="BackupSettings.RequiredFingerprint"/>.</param>
    public static Diagnostic? Check(string where, string found, string? required) =>
        required is null || required == found
            ? null
            : Changed(where, $"Backups must be taken with {Describe(required)}", found);

    internal static Diagnostic Changed(string where, string expectation, string found)
    {
        var confirmation = found == None
            ? $"To go on without encryption, set backups.keyFingerprint to {None}, and run up."
            : "To go on with the new key, keep a copy of it outside of the Kubernetes cluster, set "
                + "backups.keyFingerprint to what redisinfra backup fingerprint prints for that copy, and run up.";
        return SharedErrors.BackupKeyChanged.At(
            where, $"{expectation}, but the Jobs get {Describe(found)}.",
            remedy: $"If that isn't intended, undo the change of encryptionSecretName or of its Secret. {confirmation} "
                + "Keep the previous key, if there is one: the earlier backups need it.");
    }

    [GeneratedRegex(@"^[0-9a-f]{4}(-[0-9a-f]{4}){3}\z")]
    private static partial Regex Fingerprint();
}
