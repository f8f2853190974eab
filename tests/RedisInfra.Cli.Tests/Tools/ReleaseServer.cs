using System.Collections.Concurrent;
using System.Formats.Tar;
using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;

namespace RedisInfra.Cli.Tests.Tools;

/// <summary>An HTTP server on loopback that serves files, and can stop in the middle of one.</summary>
internal sealed class ReleaseServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public ReleaseServer()
    {
        _listener.Start();
        _ = ServeAsync();
    }

    public string Url => $"http://{_listener.LocalEndpoint}/mirror";

    /// <summary>By their path below <see cref="Url"/>.</summary>
    public Dictionary<string, byte[]> Files { get; } = [];

    public ConcurrentQueue<string> Requests { get; } = [];

    /// <summary>Called with the path when half of a file is sent. False ends the connection there.</summary>
    public Func<string, Task<bool>> Halfway { get; set; } = _ => Task.FromResult(true);

    /// <summary>A .tar.gz with these entries.</summary>
    public static byte[] Archive(params TarEntry[] entries)
    {
        var archive = new MemoryStream();
        using (var tar = new TarWriter(new GZipStream(archive, CompressionLevel.Fastest)))
            Array.ForEach(entries, tar.WriteEntry);
        return archive.ToArray();
    }

    /// <summary>A file whose content is its name.</summary>
    public static PaxTarEntry Entry(string name) =>
        new(TarEntryType.RegularFile, name) { DataStream = new MemoryStream(Encoding.ASCII.GetBytes(name)) };

    public static string Sha256(byte[] file) => Convert.ToHexStringLower(SHA256.HashData(file));

    public void Dispose() => _listener.Dispose();

    private async Task ServeAsync()
    {
        while (true)
            _ = AnswerAsync(await _listener.AcceptSocketAsync());
    }

    private async Task AnswerAsync(Socket socket)
    {
        await using var stream = new NetworkStream(socket, ownsSocket: true);
        using var reader = new StreamReader(stream);
        var path = (await reader.ReadLineAsync())!.Split(' ')[1].Replace("/mirror/", "");
        while (await reader.ReadLineAsync() is { Length: > 0 })
            continue;

        Requests.Enqueue(path);
        var (status, body) = Files.TryGetValue(path, out var file) ? ("200 OK", file) : ("404 Not Found", []);
        var head = $"HTTP/1.1 {status}\r\nContent-Length: {body.Length}\r\nConnection: close\r\n\r\n";
        await stream.WriteAsync(Encoding.ASCII.GetBytes(head));
        await stream.WriteAsync(body.AsMemory(..(body.Length / 2)));
        if (await Halfway(path))
            await stream.WriteAsync(body.AsMemory((body.Length / 2)..));
    }
}
