using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Network;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Network;

/// <summary>The resource waits until each Service has the address of its load balancer.</summary>
public sealed class LoadBalancerAddressesTests
{
    private static readonly Urn s_urn =
        new("urn:pulumi:dev::redis::redisinfra:index:LoadBalancerAddresses::cache-addresses");

    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(1);
    private readonly FakeKubernetes _cluster = new();
    private readonly RedisInfraProvider _provider;

    public LoadBalancerAddressesTests() => _provider = _cluster.Provider(new FakeEngine(), new HastyTime());

    [Theory]
    [InlineData("ip", "10.1.2.3")]
    [InlineData("hostname", "one.elb.example")]
    public async Task Create_AddressComesLater_WaitsForIt(string kind, string host)
    {
        Make("cache-0-0");
        var creating = CreateAsync("cache-0-0");
        Assert.False(creating.IsCompleted);

        Make("cache-0-0", (kind, host));

        Assert.Equal([$"cache-0-0 {host}"], Addresses((await creating).Outputs!));
    }

    /// <summary>Redis can't report an IPv6 address as a name.</summary>
    [Fact]
    public async Task Create_BothFamilies_TakesTheOneThatRedisCanReport()
    {
        Make("cache-0-0", ("ip", "fd00::1"), ("ip", "10.1.2.3"));

        Assert.Equal(["cache-0-0 10.1.2.3"], Addresses((await CreateAsync("cache-0-0")).Outputs!));
    }

    [Fact]
    public async Task Create_NoAddressInTime_SaysWhatToDo()
    {
        Make("cache-0-0");

        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => CreateAsync("cache-0-0"));

        Assert.Equal("RI4650", Assert.Single(refused.Diagnostics).Code);
    }

    /// <summary>A member that leaves still has slots. Its address is removed after its Service.</summary>
    [Fact]
    public async Task Update_AMemberLeaves_KeepsItsAddressUntilItsServiceIsDeleted()
    {
        Make("cache-0-0", ("ip", "10.1.2.3"));
        Make("cache-1-0", ("ip", "10.1.2.4"));
        var outputs = (await CreateAsync("cache-0-0", "cache-1-0")).Outputs!;

        outputs = await UpdateAsync(outputs, "cache-0-0");
        Assert.Equal(["cache-0-0 10.1.2.3", "cache-1-0 10.1.2.4"], Addresses(outputs));

        _cluster.Objects.Remove("Service prod/cache-1-0");
        Assert.Equal(["cache-0-0 10.1.2.3"], Addresses(await UpdateAsync(outputs, "cache-0-0")));
    }

    private static IEnumerable<string> Addresses(IDictionary<string, PropertyValue> outputs)
    {
        Assert.True(outputs["addresses"].TryGetArray(out var items));
        foreach (var item in items)
        {
            Assert.True(item.TryGetMap(out var map));
            Assert.True(map["service"].TryGetString(out var service) & map["host"].TryGetString(out var host));
            yield return $"{service} {host}";
        }
    }

    private static ImmutableDictionary<string, PropertyValue> Inputs(string[] services) =>
        Bags.Declare(new LoadBalancerAddressesSpec(services.ToDictionary(name => name, _ => "uid")));

    private void Make(string name, params (string Kind, string Host)[] addresses) =>
        _cluster.Objects[$"Service prod/{name}"] = new JsonObject
        {
            ["status"] = new JsonObject
            {
                ["loadBalancer"] = new JsonObject
                {
                    ["ingress"] = new JsonArray(
                        [.. addresses.Select(one => new JsonObject { [one.Kind] = one.Host })]),
                },
            },
        };

    private Task<CreateResponse> CreateAsync(params string[] services) => _provider.Create(
        new CreateRequest(s_urn, Inputs(services), s_limit, preview: false), CancellationToken.None);

    private async Task<IDictionary<string, PropertyValue>> UpdateAsync(
        IDictionary<string, PropertyValue> old, params string[] services)
    {
        var response = await _provider.Update(
            new UpdateRequest(
                s_urn, "prod/cache", old.ToImmutableDictionary(), Inputs(services), s_limit, [], preview: false,
                Inputs(services)),
            CancellationToken.None);
        return response.Outputs!;
    }
}
