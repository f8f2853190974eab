using System.Diagnostics;
using Redis.Tests.Servers;
using RedisInfra.Components;

namespace Redis.Tests.Scripts;

/// <summary>The proxies of a Sentinel set: Debian's HAProxy in front of a server on loopback.</summary>
public sealed class HaProxyTests : IDisposable
{
    private const string Password = "a-\"quoted\"-\\pass'word#$HOME:{x}";

    private const string ProxyPassword = "0123456789abcdef";

    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-haproxy-").FullName;
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(60));
    private readonly List<IDisposable> _processes = [];

    public void Dispose()
    {
        foreach (var process in _processes)
        {
            (process as Process)?.Kill(entireProcessTree: true);
            process.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
        _deadline.Dispose();
    }

    /// <summary>As on a Kubernetes cluster that has IPv6 alone, and as on any other.</summary>
    [Theory]
    [InlineData("::1")]
    [InlineData("127.0.0.1")]
    public async Task Start_ClientsAndServersOfEitherFamily_AreServed_AlsoWithANewPassword(string address)
    {
        var server = FreePorts.Next();
        var user = UserLines.Of(OwnUser.Proxy.Name, OwnUser.Proxy.Rules!, ProxyPassword);
        var conf = Path.Combine(_folder, "redis.conf");
        await File.WriteAllTextAsync(conf, user, _deadline.Token);
        var redis = RedisServer.Start(
            _folder, server, conf, "--port", $"{server}", "--save", "", "--requirepass", Password);
        _processes.Add(redis);
        await redis.WaitUntilListeningAsync(_deadline.Token);
        var host = address.Contains(':') ? $"[{address}]" : address;
        var (write, ready) = (FreePorts.Next(), FreePorts.Next());
        var config = HaProxyConfig.Render(["cache-0"], "nodes", ServerPorts.With(null))
            .Replace("/run/redisinfra", _folder)
            .Replace($"cache-0.nodes:{ServerDefaults.Port}", $"{host}:{server}")
            .Replace($":{ServerDefaults.Port}\"", $":{write}\"")
            .Replace($":{SentinelDefaults.ReadPort}\"", $":{FreePorts.Next()}\"")
            .Replace($":{SentinelDefaults.LivePort}\"", $":{FreePorts.Next()}\"")
            .Replace($":{SentinelDefaults.ReadyPort}\"", $":{ready}\"");
        await File.WriteAllTextAsync(Path.Combine(_folder, "haproxy.cfg"), config, _deadline.Token);
        Give(ProxyPassword);
        Start();

        using var client = new HttpClient();
        while (!await IsReadyAsync(client, $"http://{host}:{ready}/ready"))
            await Task.Delay(50, _deadline.Token);

        var said = await RedisCli.RunAsync(
            _deadline.Token, "-h", address, "-p", $"{write}", "--pass", Password, "--no-auth-warning", "ROLE");
        Assert.StartsWith("master", said, StringComparison.Ordinal);

        await RedisCli.RunAsync(
            _deadline.Token, "-p", $"{server}", "--pass", Password, "ACL", "SETUSER", OwnUser.Proxy.Name, "resetpass",
            ">another");
        while (await IsReadyAsync(client, $"http://{host}:{ready}/ready"))
            await Task.Delay(50, _deadline.Token);
        Give("another");
        while (!await IsReadyAsync(client, $"http://{host}:{ready}/ready"))
            await Task.Delay(50, _deadline.Token);
    }

    private void Give(string password)
    {
        File.WriteAllText(Path.Combine(_folder, OwnUser.Proxy.Task), password);
        File.WriteAllText(Path.Combine(_folder, "revision"), $"{password}\n");
    }

    private void Start()
    {
        foreach (var (name, text) in HaProxyConfig.Scripts)
        {
            File.WriteAllText(Path.Combine(_folder, name), text.Replace(Logins.Folder, _folder)
                .Replace("/etc/redisinfra", _folder).Replace("/run/redisinfra", _folder));
        }

        _processes.Add(Process.Start("sh", [Path.Combine(_folder, "start.sh")]));
    }

    private async Task<bool> IsReadyAsync(HttpClient client, string url)
    {
        try
        {
            using var reply = await client.GetAsync(url, _deadline.Token);
            return reply.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
