using System.Diagnostics;

namespace Redis.Tests.Backups;

/// <summary>A real S3 server with one bucket, which is in the folder of a pod and becomes its target.</summary>
internal sealed class S3Server(Process process) : IAsyncDisposable
{
    public static async Task<S3Server> StartAsync(BackupPod pod, CancellationToken token)
    {
        Directory.CreateDirectory($"{pod.Folder}/bucket");
        var address = $"127.0.0.1:{FreePorts.Next()}";
        string[] arguments =
            ["serve", "s3", pod.Folder, "--addr", address, "--auth-key", "test,test", "--dir-cache-time", "0s"];
        var process = Process.Start(
            new ProcessStartInfo(await Rclone.FindAsync(token), arguments) { RedirectStandardError = true })!;
        while (await process.StandardError.ReadLineAsync(token) is { } line && !line.Contains(address))
            Assert.False(process.HasExited, line);
        _ = process.StandardError.ReadToEndAsync(CancellationToken.None);

        (string Name, string Value)[] remote =
        [
            ("TYPE", "s3"), ("PROVIDER", "Other"), ("ENDPOINT", $"http://{address}"), ("NO_CHECK_BUCKET", "true"),
            ("ACCESS_KEY_ID", "test"), ("SECRET_ACCESS_KEY", "test"),
        ];
        foreach (var (name, value) in remote)
            pod.Environment[$"RCLONE_CONFIG_TARGET_{name}"] = value;
        pod.Settings = pod.Settings with { Target = "target:bucket/orders" };
        return new(process);
    }

    public async ValueTask DisposeAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
    }
}
