namespace RedisInfra.Model.Servers;

/// <summary>The program of a server. Only some images of Valkey also have it under the name of Redis.</summary>
public static class ServerProgram
{
    public const string Redis = "redis-server";
    public const string Valkey = "valkey-server";

    /// <summary>The program that the last part of an image's name suggests; null for neither.</summary>
    public static string? FromImage(string image)
    {
        var name = image.Split('/')[^1];
        if (name.Contains("valkey", StringComparison.Ordinal))
            return Valkey;

        return name.Split(':', '@', '-')[0] == "redis" ? Redis : null;
    }
}
