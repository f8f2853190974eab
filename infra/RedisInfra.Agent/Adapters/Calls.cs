using System.Net;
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
    private static readonly TimeSpan s_mountTimeout = TimeSpan.FromSeconds(5);

    public Task ListenAsync()
    {
        var endOfLine = "\n"u8.ToArray();
        var server = new LineServer(MaxRequestBytes, endOfLine, async (request, _) => Write(await ReplyAsync(request)))
        {
            // Callers wait for this empty line before they send their password.
            Greeting = endOfLine,
        };
        return server.ListenAsync(pod.Address ?? IPAddress.Loopback, PodLayout.CallPort);
    }

    private async Task<AgentReply> ReplyAsync(ReadOnlyMemory<byte> line)
    {
        try
        {
            if (Document.Read<AgentRequest>(Encoding.UTF8.GetString(line.Span)).Value is not var (credential, call))
                return new(AgentOutcome.Unavailable, "its agent is from another version, and doesn't know this call");
            if (!IsPassword(credential, pod.Access.AdminPassword))
            {
                return new(
                    AgentOutcome.Unavailable, "its agent has another password: it may not have the new Secret yet");
            }

            if (call is AgentCall.Reload reload && !await IsMountedAsync(reload.Revision))
                return new(AgentOutcome.Unavailable, "the kubelet hasn't written the new Secret yet");
            if (call is AgentCall.ListEvents)
                return new(AgentOutcome.Done, pod.Events.VolumeProblem ?? "") { History = pod.Events.History };
            return await supervisor.AnswerAsync(call);
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            return new(
                exception is FormatException ? AgentOutcome.Refused : AgentOutcome.Unavailable, exception.Message);
        }
    }

    private Task<bool> IsMountedAsync(string revision)
    {
        var wait = new Wait($"the revision {revision} to be mounted", s_mountTimeout, Pod.CheckInterval, pod.Time);
        return wait.TryUntilAsync(() => pod.Access.Revision == revision, CancellationToken.None);
    }

    private LineServer.Answer Write(AgentReply reply) => new(
        Encoding.UTF8.GetBytes($"{Document.Write(reply)}\n"),
        reply.Body is var (paths, bytes) ? (stream, token) => SendAsync(paths, bytes, stream, token) : null);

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
