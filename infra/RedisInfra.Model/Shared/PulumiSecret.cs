namespace RedisInfra.Model.Shared;

/// <summary>The form of a secret in Pulumi's state.</summary>
public static class PulumiSecret
{
    /// <summary>The key that marks a map as a secret. The map also has "ciphertext" or "plaintext".</summary>
    public const string Marker = "4dabf18193072939515e22adb298388d";
}
