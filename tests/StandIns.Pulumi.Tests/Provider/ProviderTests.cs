using System.Net;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Pulumi.Experimental.Provider;
using Pulumi.Rpc;

namespace StandIns.Pulumi.Tests.Provider;

/// <summary>A provider behind its port.</summary>
public sealed class ProviderTests : IAsyncLifetime, IDisposable
{
    private static readonly TimeSpan s_deadline = TimeSpan.FromSeconds(60);
    private readonly CancellationTokenSource _stop = new();
    private readonly Scripted _provider = new();
    private Task _serving = Task.CompletedTask;
    private string _address = "";

    public async Task InitializeAsync()
    {
        var port = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        _serving = new RpcServer(new ProviderService(_provider, "1.2.3", engine: null!).AnswerAsync, _stop.Token)
            .RunAsync(port.SetResult);
        _address = $"127.0.0.1:{await port.Task.WaitAsync(s_deadline)}";
    }

    public async Task DisposeAsync()
    {
        await _stop.CancelAsync();
        await _serving.WaitAsync(s_deadline);
    }

    public void Dispose() => _stop.Dispose();

    [Fact]
    public async Task GetPluginInfo_Always_HasTheVersion() =>
        Assert.Equal("1.2.3", (await CallAsync<VersionReply>("GetPluginInfo", new Empty())).Version);

    [Fact]
    public async Task Configure_NotOverridden_SupportsPreview() =>
        Assert.True((await CallAsync<ConfigureReply>("Configure", new ConfigureCall())).Previews);

    [Theory]
    [InlineData("GetSchema")]
    [InlineData("Handshake")]
    public async Task Call_NotOverriddenOrUnknown_IsUnimplemented(string method) => Assert.Equal(
        RpcStatus.Unimplemented,
        (await Assert.ThrowsAsync<RpcException>(() => CallAsync<Empty>(method, new Empty()))).Status);

    [Fact]
    public async Task Create_LargerThanKestrelsOwnLimit_GoesBothWays()
    {
        var call = Creation();
        call.Inputs = new() { Fields = { ["text"] = Value.ForString(new string('x', 32_000_000)) } };

        Assert.True(call.Inputs.Equals((await CallAsync<CreateReply>("Create", call)).Outputs));
    }

    [Fact]
    public async Task Create_ThatThrows_SendsOnlyTheMessage()
    {
        _provider.Work = _ => throw new InvalidOperationException("100% wrong …\nsecond line");

        var error = await Assert.ThrowsAsync<RpcException>(() => CallAsync<CreateReply>("Create", Creation()));

        Assert.Equal((RpcStatus.Internal, "100% wrong …\nsecond line"), (error.Status, error.Message));
    }

    [Fact]
    public async Task Create_NotReady_SendsTheResourceInATrailer()
    {
        _provider.Work = _ => throw new ResourceInitException("ns/a", [new("x", new("y"))], ["no pod"]);
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false })
        {
            DefaultRequestVersion = HttpVersion.Version20,
            DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact,
        };

        using var response = await http.PostAsync(
            $"http://{_address}/pulumirpc.ResourceProvider/Create", new ByteArrayContent(Frames.Write(Creation())));

        var detail = RichError.Parser.ParseFrom(
            Convert.FromBase64String(response.TrailingHeaders.GetValues("grpc-status-details-bin").Single())).Detail;
        Assert.Equal("type.googleapis.com/pulumirpc.ErrorResourceInitFailed", detail.Type);
        Assert.Equal(
            ("ns/a", "y", "no pod"),
            (detail.Value.Id, detail.Value.Outputs.Fields["x"].StringValue, detail.Value.Reasons.Single()));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Create_CancelledOrStopped_IsCancelledAndAnswered(bool byTheEngine)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _provider.Work = token =>
        {
            started.SetResult();
            return Task.Delay(Timeout.Infinite, token);
        };
        var creation = CallAsync<CreateReply>("Create", Creation());
        await started.Task.WaitAsync(s_deadline);

        await (byTheEngine ? CallAsync<Empty>("Cancel", new Empty()) : _stop.CancelAsync());

        Assert.Equal(RpcStatus.Cancelled, (await Assert.ThrowsAsync<RpcException>(() => creation)).Status);
    }

    private static CreateCall Creation() => new() { Urn = "urn:pulumi:dev::prog::test:index:Echo::e" };

    private Task<T> CallAsync<T>(string method, IMessage call) where T : IMessage, new() =>
        new RpcClient(_address, "ResourceProvider").CallAsync<T>(method, call).WaitAsync(s_deadline);

    private sealed class Scripted : global::Pulumi.Experimental.Provider.Provider
    {
        public Func<CancellationToken, Task> Work { get; set; } = _ => Task.CompletedTask;

        public override async Task<CreateResponse> Create(CreateRequest request, CancellationToken cancellationToken)
        {
            await Work(cancellationToken);
            return new() { Id = request.Name, Outputs = request.Inputs };
        }
    }
}
