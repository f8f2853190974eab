using System.Text.Json.Nodes;
using Moq;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Tests.Addresses;

/// <summary>Ctrl-C in a first update, when the first Service exists.</summary>
public sealed class StableIpsTests : IDisposable
{
    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:StableIps::cache-ips");
    private readonly CancellationTokenSource _interrupt = new();
    private readonly Mock<IKubernetesObjects> _cluster = new();
    private readonly List<JsonObject> _services = [];
    private readonly FakeEngine _engine = new();

    public StableIpsTests()
    {
        _cluster.Setup(one => one.ListAsync("v1", "Service", It.IsAny<string>(), It.IsAny<CancellationToken>()))
            .Returns((string _, string _, string _, CancellationToken token) => token.IsCancellationRequested
                ? Task.FromCanceled<IReadOnlyList<JsonObject>>(token)
                : Task.FromResult<IReadOnlyList<JsonObject>>([.. _services]));
        _cluster.Setup(one => one.ApplyAsync(It.IsAny<JsonObject>(), It.IsAny<CancellationToken>()))
            .Returns(async (JsonObject service, CancellationToken token) =>
            {
                _services.Add(service);
                await _interrupt.CancelAsync();
                token.ThrowIfCancellationRequested();
            });
    }

    public void Dispose() => _interrupt.Dispose();

    [Fact]
    public async Task Create_Interrupted_DeletesItsServices()
    {
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => CreateAsync(TimeProvider.System));

        _cluster.Verify(one => one.DeleteAsync(
            It.Is<ObjectText>(service => service.Name == "cache-0-ip"),
            It.Is<CancellationToken>(token => !token.IsCancellationRequested)));
    }

    [Fact]
    public async Task Create_InterruptedAndTheClusterHangs_EndsAndSaysWhatIsLeft()
    {
        _cluster.Setup(one => one.DeleteAsync(It.IsAny<ObjectText>(), It.IsAny<CancellationToken>()))
            .Returns((ObjectText _, CancellationToken token) => Task.Delay(Timeout.Infinite, token));

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => CreateAsync(new HastyTime()));

        Assert.StartsWith("RI4655", Assert.Single(_engine.Lines).Message);
    }

    private Task<CreateResponse> CreateAsync(TimeProvider time)
    {
        var environment = new ProviderEnvironment(time, (_, _) => throw new NotSupportedException(), default)
        {
            OpenObjects = (_, _) => Task.FromResult(_cluster.Object),
        };
        var inputs = Bags.Of(
            ("name", new PropertyValue("cache-ips")), ("kubernetes", Bags.Kubernetes()),
            ("pods", Bags.List(new PropertyValue("cache-0"))), ("ports", new PropertyValue("[]")));
        return new RedisInfraProvider(_engine, environment)
            .Create(new CreateRequest(s_urn, inputs, TimeSpan.Zero, false), _interrupt.Token)
            .WaitAsync(TimeSpan.FromSeconds(30));
    }
}
