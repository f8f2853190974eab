namespace RedisInfra.Model.Servers;

/// <summary>The program of a server. Only some images of Valkey also have it under the name of Redis.</summary>
public static class ServerProgram
{
    /// <summary>Its names.</summary>
    public const string Redis = "redis-server", Valkey = "valkey-server";

    /// <summary>The one that the last part of an image's name suggests; null for neither.</summary>
    public static string? FromImage(string image) => image.Split('/')[^1] switch
    {
        var name when name.Contains("valkey", StringComparison.Ordinal) => Valkey,
        var name when name.Split(':', '@', '-')[0] == "redis" => Redis,
        _ => null,
    };
}
