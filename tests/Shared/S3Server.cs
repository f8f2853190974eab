using System.Diagnostics;

namespace RedisInfra.Tests;

/// <summary>A real S3 server on loopback with one bucket, which is in a folder.</summary>
internal sealed class S3Server(Process process) : IAsyncDisposable
{
    /// <summary>A folder of the bucket, as rclone names it.</summary>
    public const string Target = "target:bucket/orders";

    /// <summary>
    /// Tests change the files behind the server, so it must forget listings soon. With zero, its timers never rest, and
    /// it uses all cores.
    /// </summary>
    public const string CacheTime = "25ms";

    /// <summary>Starts it, and adds the variables with which rclone finds it.</summary>
    public static async Task<S3Server> StartAsync(
        string folder, int port, IDictionary<string, string> variables, CancellationToken token,
        params string[] options)
    {
        Directory.CreateDirectory($"{folder}/bucket");
        var address = $"127.0.0.1:{port}";
        string[] arguments =
        [
            "serve", "s3", folder, "--addr", address, "--auth-key", "test,test", "--dir-cache-time", CacheTime,
            .. options,
        ];
        var process = Process.Start(
            new ProcessStartInfo(await Rclone.FindAsync(token), arguments) { RedirectStandardError = true })!;
        while (await process.StandardError.ReadLineAsync(token) is var line && line?.Contains(address) != true)
            _ = line ?? throw new IOException("rclone serve s3 has ended");
        _ = process.StandardError.ReadToEndAsync(CancellationToken.None);

        var scheme = options.Contains("--cert") ? "https" : "http";
        (string Name, string Value)[] remote =
        [
            ("TYPE", "s3"), ("PROVIDER", "Other"), ("ENDPOINT", $"{scheme}://{address}"), ("NO_CHECK_BUCKET", "true"),
            ("ACCESS_KEY_ID", "test"), ("SECRET_ACCESS_KEY", "test"),
        ];
        foreach (var (name, value) in remote)
            variables[$"RCLONE_CONFIG_TARGET_{name}"] = value;
        return new(process);
    }

    public async ValueTask DisposeAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
    }
}
