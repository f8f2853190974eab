using RedisInfra.Model.Errors;
using RedisInfra.Model.Servers;

namespace RedisInfra.Components;

/// <summary>What differs between Redis and Valkey.</summary>
internal static class Engines
{
    public static string DefaultImage(this RedisEngine engine) =>
        engine == RedisEngine.Valkey ? Images.Valkey : Images.Redis;

    /// <summary>The default image with another tag.</summary>
    public static string ImageOf(this RedisEngine engine, string version) =>
        $"{engine.DefaultImage().Split(':')[0]}:{version}";

    public static string Program(this RedisEngine engine) =>
        engine == RedisEngine.Valkey ? ServerProgram.Valkey : ServerProgram.Redis;

    /// <summary>Checks the servers' image. If its name doesn't tell the engine, it is accepted.</summary>
    public static void CheckImage(RedisComponentArgs args, Violations violations)
    {
        var engine = args.Engine;
        ValueRules.Image("Image", args.Image, violations);
        var other = engine == RedisEngine.Valkey ? RedisEngine.Redis : RedisEngine.Valkey;
        violations.Check(args.Image, name =>
        {
            if (ServerProgram.FromImage(name) == other.Program())
            {
                violations.Add(
                    ArgumentErrors.Conflict, "Image",
                    $"The image \"{name}\" is an image of {other}, but `Engine` is `{engine}`.",
                    remedy: $"Set `Engine` to `{other}`, or use an image of {engine}.");
            }
        });
    }
}

/// <summary>The product that servers and Sentinels run.</summary>
public enum RedisEngine
{
    /// <summary>Redis 7.0 or newer.</summary>
    Redis,

    /// <summary>Valkey 7.2 or newer.</summary>
    Valkey,
}
