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
    public static void CheckImage(RedisComponentArgs args, Violations found)
    {
        var (engine, image) = (args.Engine, args.Image);
        ValueRules.Image("Image", image, found);
        var other = engine == RedisEngine.Valkey ? RedisEngine.Redis : RedisEngine.Valkey;
        found.Check(image, name =>
        {
            if (ServerProgram.Of(name) == other.Program())
            {
                found.Add(
                    "RI2071", $"Image = \"{name}\"", $"that is an image of {other}, and the engine is {engine}",
                    $"Set Engine to {other}, or use an image of {engine}");
            }
        });
    }
}
