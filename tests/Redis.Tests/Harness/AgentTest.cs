using RedisInfra.Components;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Resp;

namespace Redis.Tests.Harness;

/// <summary>A test with one pod that has an agent.</summary>
public abstract class AgentTest : IAsyncLifetime
{
    private readonly CancellationTokenSource _deadline = new(TimeSpan.FromSeconds(90));

    private protected AgentTest(string config = "", int? hangSeconds = null) =>
        Pod = new() { Config = $"enable-debug-command yes\n{config}", HangSeconds = hangSeconds };

    private protected LocalPod Pod { get; }

    protected CancellationToken Deadline => _deadline.Token;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await Pod.DisposeAsync();
        _deadline.Dispose();
    }

    protected Task StartAsync(RedisPersistence? persistence = null) => Pod.StartAsync(persistence ?? new(), Deadline);

    protected Task<AgentReply> CallAsync(AgentCall call) => Pod.CallAsync(call, Deadline);

    protected async Task<AgentStatus> StatusAsync() => (await CallAsync(new AgentCall.GetStatus())).Status!;

    /// <summary>Sends a command as the default user. Of a list, it returns the last item.</summary>
    protected async Task<string> AskAsync(params string[] command)
    {
        var reply = (await Pod.SendAsync(Deadline, RespCommand.Create(command)))[0];
        return (reply.Items is [.., var last] ? last : reply).Text;
    }

    protected async Task<string> AskAsAsync(string user, string password, params string[] command) =>
        (await RedisCli.RunAsync(
            Deadline, ["-h", Pod.Address, "--user", user, "--pass", password, "--no-auth-warning", .. command])).Trim();
}
