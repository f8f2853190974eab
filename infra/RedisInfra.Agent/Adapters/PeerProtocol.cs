using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Adapters;

/// <summary>
/// The protocol between agents. A connection carries one question and one answer. Each is one line: an HMAC with the
/// password of the deployment's administrator, followed by JSON. Messages contain no secrets, so they aren't encrypted.
/// </summary>
internal static class PeerProtocol
{
    private const int MaxQuestionBytes = 16 * 1024;

    /// <summary>An answer can contain CLUSTER NODES of a large cluster.</summary>
    private const int MaxAnswerBytes = 1024 * 1024;

    private const int SignatureBytes = 2 * HMACSHA256.HashSizeInBytes;

    private static readonly byte[] s_endOfLine = [(byte)'\n'];

    /// <inheritdoc cref="INetwork.QueryAgentAsync"/>
    public static async Task<PeerMessage?> QueryAsync(
        Socket socket, PeerMessage question, string password, CancellationToken cancellationToken)
    {
        var nonce = $"{Guid.NewGuid():N}";
        await socket.SendAsync(Encode(new(nonce, question), password), cancellationToken);
        if (await LineServer.ReadAsync(socket, MaxAnswerBytes, s_endOfLine, cancellationToken) is not { } line)
            return null;
        var answer = Decode(line.Span, password);
        return answer?.Nonce == nonce ? answer.Message : null;
    }

    /// <inheritdoc cref="INetwork.ServeAgentsAsync"/>
    public static Task ServeAsync(
        IPAddress? address, Func<string> readPassword, Func<PeerMessage, Task<PeerMessage>> answer)
    {
        return new LineServer(MaxQuestionBytes, s_endOfLine, AnswerAsync).ListenAsync(address, PodLayout.PeerPort);

        async Task<LineServer.Answer> AnswerAsync(ReadOnlyMemory<byte> line, CancellationToken cancellationToken)
        {
            try
            {
                var password = readPassword();
                if (Decode(line.Span, password) is not { } question)
                    return new([]);
                return new(Encode(new(question.Nonce, await answer(question.Message)), password));
            }
            catch (Exception exception) when (Supervisor.IsExpected(exception))
            {
                // A server or a volume that can't be read must never look empty, so there is no answer at all.
                return new([]);
            }
        }
    }

    private static byte[] Encode(Envelope envelope, string password)
    {
        var json = Encoding.UTF8.GetBytes($"{Document.Write(envelope)}\n");
        return [.. Sign(json, password), .. json];
    }

    /// <summary>Null unless the line was signed with this password, and is readable.</summary>
    private static Envelope? Decode(ReadOnlySpan<byte> line, string password)
    {
        if (line.Length <= SignatureBytes)
            return null;
        var json = line[SignatureBytes..];
        var isAuthentic = CryptographicOperations.FixedTimeEquals(line[..SignatureBytes], Sign(json, password));
        return isAuthentic ? Document.Read<Envelope>(Encoding.UTF8.GetString(json)).Value : null;
    }

    private static byte[] Sign(ReadOnlySpan<byte> json, string password) =>
        Encoding.ASCII.GetBytes(Convert.ToHexString(HMACSHA256.HashData(Encoding.UTF8.GetBytes(password), json)));

    /// <param name="Nonce">Random in a question. The answer repeats it, so an old answer can't be replayed.</param>
    /// <param name="Message">The question or the answer.</param>
    internal sealed record Envelope(string Nonce, PeerMessage Message) : IDocument;
}
