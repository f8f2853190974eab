using System.Net;
using System.Net.Sockets;
using System.Text;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Agent.Adapters;

/// <summary>Answers the provider and the command line.</summary>
internal sealed class Calls(Pod pod, Supervisor supervisor)
{
    private const int MaxRequestBytes = 256 * 1024;
    private const int RelayBufferBytes = 8 * 1024;
    private static readonly TimeSpan s_mountTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_driftTimeout = TimeSpan.FromSeconds(2.5);

    private IPAddress OwnAddress => pod.Address ?? IPAddress.Loopback;

    public Task ListenAsync()
    {
        var endOfLine = "\n"u8.ToArray();
        var server = new LineServer(MaxRequestBytes, endOfLine, (request, _) => AnswerAsync(request))
        {
            // Callers wait for this empty line before they send their password.
            Greeting = endOfLine,
        };
        return server.ListenAsync(OwnAddress, PodLayout.CallPort);
    }

    private async Task<LineServer.Answer> AnswerAsync(ReadOnlyMemory<byte> line)
    {
        var request = Document.Read<AgentRequest>(Encoding.UTF8.GetString(line.Span)).Value;
        var reply = await ReplyAsync(request);
        var answer = new LineServer.Answer(Encoding.UTF8.GetBytes($"{Document.Write(reply)}\n"));
        if (reply.Body is var (paths, bytes))
            return answer with { WriteBody = (stream, token) => SendAsync(paths, bytes, stream, token) };
        if (reply.Outcome == AgentOutcome.Done && request?.Call is AgentCall.CheckHealth { RelayPort: { } port })
            return answer with { WriteBody = (stream, token) => RelayAsync(port, stream, token) };
        return answer;
    }

    private async Task<AgentReply> ReplyAsync(AgentRequest? request)
    {
        try
        {
            if (request is not var (credential, call))
                return AgentReply.UnknownCall;
            if (!IsPassword(credential, pod.Access.AdminPassword))
            {
                return new(
                    AgentOutcome.Unavailable, "its agent has another password: it may not have the new Secret yet");
            }

            if (call is AgentCall.Reload reload && !await IsMountedAsync(reload.Revision))
                return new(AgentOutcome.Unavailable, "the kubelet hasn't written the new Secret yet");
            if (call is AgentCall.ListEvents)
                return new(AgentOutcome.Done, pod.Events.VolumeProblem ?? "") { History = pod.Events.History };

            var reply = await supervisor.AnswerAsync(call);
            var findsDrift = call is AgentCall.CheckHealth { FindsDrift: true };
            return findsDrift && reply.Health is { ClientError: null } ? await AddDriftAsync(reply) : reply;
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            return new(
                exception is FormatException ? AgentOutcome.Refused : AgentOutcome.Unavailable, exception.Message);
        }
    }

    /// <summary>The search waits for the supervisor, which a volume that hangs may block.</summary>
    private async Task<AgentReply> AddDriftAsync(AgentReply health)
    {
        try
        {
            var found = await supervisor.AnswerAsync(new AgentCall.FindDrift()).WaitAsync(s_driftTimeout, pod.Time);
            return health with { Drift = found.Drift, Message = found.Message };
        }
        catch (Exception exception) when (exception is TimeoutException || Supervisor.IsExpected(exception))
        {
            var reason = exception is TimeoutException ? "its agent is busy with its server" : exception.Message;
            return health with { Message = reason };
        }
    }

    /// <summary>Passes bytes between the caller and this pod's server, until either of them closes.</summary>
    private async Task RelayAsync(int port, NetworkStream caller, CancellationToken cancellationToken)
    {
        await using var server = await pod.Network.ConnectAsync(new IPEndPoint(OwnAddress, port), cancellationToken);
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        Task[] copies =
        [
            caller.CopyToAsync(server, RelayBufferBytes, ended.Token),
            server.CopyToAsync(caller, RelayBufferBytes, ended.Token),
        ];
        await Task.WhenAny(copies);
        await ended.CancelAsync();
        await Task.WhenAll(copies).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        caller.Socket.Shutdown(SocketShutdown.Send);
    }

    private Task<bool> IsMountedAsync(string revision)
    {
        var wait = new Wait($"the revision {revision} to be mounted", s_mountTimeout, Pod.CheckInterval, pod.Time);
        return wait.TryUntilAsync(() => pod.Access.Revision == revision, CancellationToken.None);
    }

    private async Task SendAsync(
        IReadOnlyList<string> paths, long bytes, Stream destination, CancellationToken cancellationToken)
    {
        foreach (var path in paths)
        {
            await using var file = pod.Files.OpenRead(path);
            var length = Math.Min(bytes, file.Length);
            await StreamCopy.ExactlyAsync(file, destination, length, _ => { }, cancellationToken);
            bytes -= length;
        }
    }

    /// <summary>
    /// Compares in constant time, wherever the strings differ. FixedTimeEquals would load the cryptography library into
    /// the agent of a standalone server, which has no other use for that library.
    /// </summary>
    private static bool IsPassword(string given, string password)
    {
        if (password == "" || given.Length != password.Length)
            return false;
        var differences = 0;
        for (var index = 0; index < password.Length; index++)
            differences |= given[index] ^ password[index];
        return differences == 0;
    }
}
