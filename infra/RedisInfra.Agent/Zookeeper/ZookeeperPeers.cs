using System.Text.Json.Serialization;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Zookeeper.Members;

namespace RedisInfra.Agent;

/// <summary>
/// Asks the agents of other ZooKeeper servers what their volumes hold, and answers them. A server can't say that
/// itself before it has a leader.
/// </summary>
internal static partial class ZookeeperPeers
{
    private const int MaxMessageBytes = 16 * 1024;

    private static readonly byte[] s_end = [(byte)'\n'];

    private static string Password => AccessFolder.Now.Read(PodLayout.Credential);

    /// <param name="read">Reads the own volumes.</param>
    public static Task ListenAsync(Func<SavedState> read)
    {
        var server = new LineServer(MaxMessageBytes, s_end, (line, _) => Task.FromResult(Answer(line.Span, read)));
        return server.ListenAsync(Pod.Address, PodLayout.PeerPort);
    }

    /// <summary>Null unless the answer is signed, and belongs to this question.</summary>
    public static async Task<SavedState?> AskAsync(string host, CancellationToken token)
    {
        var password = Password;
        var question = new Message($"{Guid.NewGuid():N}", Saved: null);
        using var socket = await Network.ConnectAsync(host, PodLayout.PeerPort, token);
        await socket.SendAsync(SignedLine.Write(question, password, MessageJson.Default.Message), token);
        var line = await LineServer.ReadAsync(socket, MaxMessageBytes, s_end, token) ?? default;
        var answer = SignedLine.Read(line.Span, password, MessageJson.Default.Message);
        return answer?.Nonce == question.Nonce ? answer.Saved : null;
    }

    private static byte[] Answer(ReadOnlySpan<byte> line, Func<SavedState> read)
    {
        try
        {
            var password = Password;
            if (SignedLine.Read(line, password, MessageJson.Default.Message) is not { } question)
                return [];
            return SignedLine.Write(question with { Saved = read() }, password, MessageJson.Default.Message);
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            // Volumes that can't be read must never look empty.
            return [];
        }
    }

    /// <param name="Nonce">Random in a question. The answer repeats it, so an old answer can't be used again.</param>
    /// <param name="Saved">Null in a question.</param>
    private sealed record Message(string Nonce, SavedState? Saved);

    [JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
    [JsonSerializable(typeof(Message))]
    private sealed partial class MessageJson : JsonSerializerContext;
}
