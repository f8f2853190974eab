namespace Kubernetes.Tests.Versions;

/// <summary>A hash with an expiry time, and a stream. Versions and engines store these in different formats.</summary>
internal static class TypedKeys
{
    private const string Script = "redis.call('HSET', KEYS[1], 'f', 'v'); redis.call('EXPIRE', KEYS[1], 9000); "
        + "redis.call('XADD', KEYS[1] .. 'stream', '1-1', 'f', 'v')";

    public static Task WriteTypedKeysAsync(this CliProject project, string pod) =>
        project.RedisAsync(pod, $"-c EVAL \"{Script}\" 1 {{a}}");

    public static async Task HasTypedKeysAsync(this CliProject project, string pod)
    {
        Assert.Equal("v", await project.RedisAsync(pod, "-c HGET {a} f"));
        Assert.InRange(int.Parse(await project.RedisAsync(pod, "-c TTL {a}")), 7000, 9000);
        Assert.Equal("1", await project.RedisAsync(pod, "-c XLEN {a}stream"));
    }
}
