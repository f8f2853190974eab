using System.Net;
using System.Text.Json;
using RedisInfra.Model.Agents;

namespace RedisInfra.Agent;

/// <summary>Answers the provider and the command line.</summary>
internal sealed class Calls(Supervisor supervisor)
{
    private const int MaxRequestBytes = 256 * 1024;
    private static readonly TimeSpan s_kubeletWritesWithin = TimeSpan.FromSeconds(5);

    public Task ListenAsync() =>
        new LineServer(MaxRequestBytes, "\n"u8.ToArray(), async (request, _) => Write(await ReplyAsync(request)))
            .ListenAsync(Pod.Address ?? IPAddress.Loopback, PodLayout.CallPort);

    private async Task<AgentReply> ReplyAsync(ReadOnlyMemory<byte> line)
    {
        try
        {
            if (Read(line.Span) is not { Credential: { } credential, Call: { } call })
                return new(AgentOutcome.Unavailable, "its agent is from another version, and doesn't know this call");
            if (!AreEqual(credential, AccessFolder.Now.Read(PodLayout.Credential)))
            {
                return new(
                    AgentOutcome.Unavailable, "its agent has another password: it may not have the new Secret yet");
            }

            return call is not AgentCall.Reload reload || await IsMountedAsync(reload.Revision)
                ? await supervisor.AnswerAsync(call)
                : new(AgentOutcome.Unavailable, "the kubelet hasn't written the new Secret yet");
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            return new(
                exception is FormatException ? AgentOutcome.Refused : AgentOutcome.Unavailable, exception.Message);
        }
    }

    private static Task<bool> IsMountedAsync(string revision) =>
        Poll.UntilAsync(() => AccessFolder.Now.Revision == revision, s_kubeletWritesWithin);

    private static AgentRequest? Read(ReadOnlySpan<byte> line)
    {
        try
        {
            return JsonSerializer.Deserialize(line, AgentJson.Default.AgentRequest);
        }
        catch (Exception exception) when (exception is JsonException or NotSupportedException)
        {
            return null;
        }
    }

    private static byte[] Write(AgentReply reply) =>
        [.. JsonSerializer.SerializeToUtf8Bytes(reply, AgentJson.Default.AgentReply), (byte)'\n'];

    /// <summary>Takes the same time wherever they differ.</summary>
    private static bool AreEqual(string given, string secret) =>
        secret != "" && given.Length == secret.Length
        && given.Zip(secret).Aggregate(0, (differences, pair) => differences | (pair.First ^ pair.Second)) == 0;
}
