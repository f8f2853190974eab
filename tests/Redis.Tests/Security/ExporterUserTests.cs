using System.Net.Sockets;
using Redis.Tests.Harness;
using RedisInfra.Components;

namespace Redis.Tests.Security;

/// <summary>The exporters' user in a real server.</summary>
public sealed class ExporterUserTests : IDisposable
{
    private const string Password = "a-password-of-it";

    /// <summary>What redis_exporter sends, without CONFIG GET, and what anybody may who isn't signed in yet.</summary>
    private static readonly string[] s_wanted =
    [
        "client|setname", "cluster|info", "info", "latency|histogram", "latency|latest", "slowlog|get", "slowlog|len",
    ];

    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-exporter-").FullName;
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(60));
    private readonly int _port = FreePorts.Next();

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        _deadline.Dispose();
    }

    /// <summary>Asked for each command that the server has.</summary>
    [Fact]
    public async Task ExporterUser_EveryCommand_MayWhatAnExporterSendsAndNothingMore()
    {
        await WriteAsync();
        using var server = RedisServer.Start(_folder, _port, Path.Combine(_folder, "node.conf"));
        await server.WaitUntilListeningAsync(_deadline.Token);

        var names = (await CliAsync("COMMAND", "LIST")).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.Contains("config|get", names);
        using var client = new TcpClient("127.0.0.1", _port);
        using var reader = new StreamReader(client.GetStream());
        await using var writer = new StreamWriter(client.GetStream()) { AutoFlush = true };
        var allowed = new List<string>();
        // A command with subcommands is none by itself.
        var single = names.Where(name => !names.Any(
            other => other.StartsWith(name + "|", StringComparison.Ordinal)));
        foreach (var name in single)
        {
            if (await MayAsync(reader, writer, name))
                allowed.Add(name);
        }

        Assert.Equal(s_wanted, allowed.Except(["auth", "hello", "quit", "reset"]).Order(StringComparer.Ordinal));
        string[] login = ["--user", SystemUser.Exporter.Name, "--pass", Password];
        Assert.Contains("# Server", await CliAsync([.. login, "INFO"]));
        Assert.StartsWith("NOPERM", await CliAsync([.. login, "CONFIG", "GET", "requirepass"]));
    }

    /// <summary>A dry run takes the right number of arguments only, so it is given more and more.</summary>
    private async Task<bool> MayAsync(StreamReader reader, StreamWriter writer, string name)
    {
        var command = name.Replace('|', ' ');
        for (var arguments = 0; arguments < 8; arguments++)
        {
            await writer.WriteAsync($"ACL DRYRUN {SystemUser.Exporter.Name} {command}\r\n");
            var line = await reader.ReadLineAsync(_deadline.Token);
            if (line?.StartsWith('$') is true)
                line = await reader.ReadLineAsync(_deadline.Token);
            if (line == "+OK")
                return true;
            if (line!.Contains("no permissions", StringComparison.Ordinal))
                return false;
            Assert.Contains("wrong number of arguments", line);
            command += " x";
        }

        throw new InvalidOperationException($"{name} takes no number of arguments");
    }

    private Task WriteAsync() => File.WriteAllTextAsync(
        Path.Combine(_folder, "node.conf"),
        $"port {_port}\nbind 127.0.0.1\nsave \"\"\n"
        + UserLines.Format(SystemUser.Exporter.Name, SystemUser.Exporter.Rules!, Password),
        _deadline.Token);

    private Task<string> CliAsync(params string[] arguments) =>
        RedisCli.RunAsync(_deadline.Token, ["-p", $"{_port}", .. arguments]);
}
