using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Provider.Security;
using StackExchange.Redis;

namespace Redis.Tests.Twemproxy;

public sealed partial class ProxyTests
{
    /// <summary>nutcracker only knows one password.</summary>
    [Fact]
    public async Task Access_NewPassword_IsTheOnlyOneOfTheRunningProxy()
    {
        const string Desired = "another-password";
        await StartShardsAsync(1);
        await StartAsync(Args());
        Assert.Equal("OK", await CliAsync("SET", "a", "1"));
        Assert.Equal("OK", await ShardAsync(0, "ACL", "SETUSER", "default", $">{Desired}"));

        Assert.Equal(AgentOutcome.Done, await ReloadAsync(("password", Desired)));

        Assert.Equal("1", await CliWithAsync(Desired, "GET", "a"));
        Assert.NotEqual("1", await CliWithAsync(Password, "GET", "a"));
        await _pod.UntilReadyAsync(true, Token);

        // Without an update.
        Mount(("password", Password));
        await _pod.UntilAsync(async () => await TryGetAsync("a") == "1", Token);
    }

    /// <summary>
    /// A client keeps its connection, and with it the nutcracker with its password, while that password is accepted.
    /// </summary>
    [Fact]
    public async Task Access_WithHaProxy_OnlyClosesTheConnectionsOfAWithdrawnPassword()
    {
        const string Desired = "another-password";
        await StartShardsAsync(1);
        Mount(("ports", "plain haproxy"));
        await StartAsync(Args());
        await using var client = await ConnectAsync(Password);
        Assert.Equal("OK", await ShardAsync(0, "ACL", "SETUSER", "default", $">{Desired}"));

        Assert.Equal(AgentOutcome.Done, await ReloadAsync(("password", $"{Desired}\n{Password}")));
        await using var another = await ConnectAsync(Password);
        await using var desired = await ConnectAsync(Desired);
        foreach (var one in new[] { client, another })
            Assert.Equal(1, await one.GetDatabase().StringIncrementAsync($"{one.GetHashCode()}"));
        Assert.Equal(AgentOutcome.Done, await ReloadAsync(("password", Desired)));

        await using var late = await ConnectAsync(Desired);
        foreach (var one in new[] { desired, late })
            Assert.Equal(1, await one.GetDatabase().StringIncrementAsync($"{one.GetHashCode()}"));
        await _pod.UntilAsync(() => Task.FromResult(!client.IsConnected && !another.IsConnected), Token);
        await Assert.ThrowsAsync<RedisConnectionException>(() => ConnectAsync(Password));
        await _pod.UntilReadyAsync(true, Token);

        // A change of the ring ends them all.
        await SayAsync(new RingFence(1, true, Ring(0), null), 0);
        Assert.Equal(AgentOutcome.Done, await FollowAsync(isClosed: true));
        await _pod.UntilAsync(() => Task.FromResult(!desired.IsConnected && !late.IsConnected), Token);
    }

    /// <summary>At the same port, with and without TLS, and at last only with it.</summary>
    [Fact]
    public async Task Access_Tls_IsSwitchedOnWithoutClosingAConnection()
    {
        await StartShardsAsync(1);
        Mount(("ports", "plain haproxy"));
        await StartAsync(Args());
        await using var client = await ConnectAsync(Password);

        var (now, month) = (TimeProvider.System.GetUtcNow(), TimeSpan.FromDays(30));
        var authority = CertificateMaker.CreateCa("CA", now, month);
        var certificate = CertificateMaker.CreateServer(authority, [_pod.Address], now, month);
        _files["tls.crt"] = certificate.Certificate;
        _files["tls.key"] = certificate.PrivateKey;
        Assert.Equal(AgentOutcome.Done, await ReloadAsync(("ports", "plain tls haproxy")));
        await using var plain = await ConnectAsync(Password);
        await using var first = await ConnectAsync(Password, authority.Certificate);
        Assert.Equal(AgentOutcome.Done, await ReloadAsync(("ports", "tls haproxy")));

        await using var second = await ConnectAsync(Password, authority.Certificate);
        foreach (var one in new[] { client, plain, first, second })
            Assert.Equal(1, await one.GetDatabase().StringIncrementAsync($"{one.GetHashCode()}"));
        await Assert.ThrowsAsync<RedisConnectionException>(() => ConnectAsync(Password));

        // A certificate that can't be used leaves the one before.
        Assert.Equal(AgentOutcome.Refused, await ReloadAsync(("tls.crt", "no certificate")));
        await using var third = await ConnectAsync(Password, authority.Certificate);
    }

    private async Task<ConnectionMultiplexer> ConnectAsync(string password, string? authority = null)
    {
        var options = new ConfigurationOptions
        {
            EndPoints = { { _pod.Address, _port } },
            Password = password,
            Proxy = Proxy.Twemproxy,
            Ssl = authority is not null,
            CheckCertificateRevocation = false,
        };
        if (authority is not null)
        {
            var file = _pod.PathOf("/ca.crt");
            await File.WriteAllTextAsync(file, authority, _deadline.Token);
            options.TrustIssuer(file);
        }

        return await ConnectionMultiplexer.ConnectAsync(options);
    }

    private async Task<AgentOutcome> ReloadAsync(params (string Name, string Text)[] files) =>
        (await _pod.CallAsync(new AgentCall.Reload(Mount(files)), Token)).Outcome;
}
