using System.Collections.Concurrent;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;

namespace RedisInfra.Cli.Tests.Tools;

/// <summary>A machine with an empty PATH, an empty cache, and a mirror for all releases.</summary>
internal sealed class Machine : IDisposable
{
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromMinutes(2));

    public string Root { get; } = Directory.CreateTempSubdirectory("redisinfra-tools-").FullName;

    public string Cache => Path.Combine(Root, "cache");

    public ReleaseServer Server { get; } = new();

    public ConcurrentQueue<string> Told { get; } = [];

    public CancellationToken Token => _deadline.Token;

    public ToolInstaller Installer =>
        new(Cache, name => name == "PATH" ? Path.Combine(Root, "path") : Server.Url, Told.Enqueue);

    /// <summary>The files below the root, without programs on the PATH and without locks.</summary>
    public IEnumerable<string> Files => Directory.EnumerateFiles(Root, "*", SearchOption.AllDirectories)
        .Select(file => Path.GetRelativePath(Root, file))
        .Where(file => Path.GetDirectoryName(file) != "path" && Path.GetExtension(file) != ".lock");

    /// <summary>Puts a shell script on the PATH, and returns its full path.</summary>
    public async Task<string> AddAsync(string program, string script)
    {
        // Written by another process: a file that this one has open while another test forks can't be executed.
        var file = Path.Combine(Directory.CreateDirectory(Path.Combine(Root, "path")).FullName, program);
        const string Write = """printf '#!/bin/sh\n%s\n' "$1" > "$0" && chmod +x "$0" """;
        Assert.Equal(0, await Child.RunAsync("sh", ["-c", Write, file, script], null, Token));
        return file;
    }

    public void Dispose()
    {
        Server.Dispose();
        _deadline.Dispose();
        Directory.Delete(Root, recursive: true);
    }
}
