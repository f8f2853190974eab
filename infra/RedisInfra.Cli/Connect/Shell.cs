using System.Text;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Connect;

/// <summary>Reads commands and prints their replies. Its methods return whether all went well.</summary>
/// <param name="errors">Gets the replies that are errors, the prompt, and notes.</param>
/// <param name="isRaw">Whether replies are for programs.</param>
internal sealed class Shell(Session session, Stream output, TextWriter errors, bool isRaw)
{
    private const string Help = """
        Type a Redis command, such as GET key. Quotes work as in redis-cli: "a b\x00".
        A command with a key goes to the shard that has the key. In a Redis Cluster,
        other commands, such as DBSIZE, only reach the pod in the prompt.

          COMMAND DOCS GET   the server's own description of a command
          help               this text
          exit, Ctrl-D       leave the shell

        Outside of this shell:
          redisinfra connect NAME --pod POD   one pod, such as a replica or a shard
          redisinfra status                   the keys and the memory of every shard
          redisinfra top NAME                 the largest and the hottest keys

        """;

    private static readonly string[] s_endless = ["SUBSCRIBE", "PSUBSCRIBE", "SSUBSCRIBE", "MONITOR"];

    /// <summary>
    /// Runs the lines of the standard input. Stops at the first error, unless the input is interactive.
    /// </summary>
    public async Task<bool> ReadAsync(CancellationToken cancellationToken)
    {
        var isInteractive = !Console.IsInputRedirected;
        // Latin-1 keeps all bytes as they are.
        using var input = new StreamReader(Console.OpenStandardInput(), Encoding.Latin1);
        for (var number = 1; await ReadLineAsync(input, isInteractive, cancellationToken) is { } line; number++)
        {
            var words = CommandText.Split(line);
            if (words is [var only] && Encoding.UTF8.GetString(only).ToUpperInvariant() is "EXIT" or "QUIT")
                break;
            if (words is null)
            {
                await errors.WriteLineAsync(CommandLineErrors.InvalidInput.At(
                    $"line {number}", "The quotes in this line don't enclose whole words.",
                    remedy: "Close each quote, and put a space after it.").ToString(), cancellationToken);
            }

            var isDone = words is [] || (words is not null && await RunAsync(words, cancellationToken));
            if (!isDone && !isInteractive)
                return false;
        }

        if (!session.IsInTransaction)
            return true;
        await errors.WriteLineAsync(CommandLineErrors.InvalidInput.At(
            "input", "The input ends inside of MULTI, so none of the queued commands has run.",
            remedy: "Send these commands again, with EXEC at the end.").ToString(), cancellationToken);
        return false;
    }

    public async Task<bool> RunAsync(IReadOnlyList<byte[]> words, CancellationToken cancellationToken)
    {
        string[] beginning = [.. words.Take(3).Select(word => Encoding.Latin1.GetString(word).ToUpperInvariant())];
        if (beginning[0] is "HELP" or "?")
        {
            await output.WriteAsync(Encoding.UTF8.GetBytes(Help), cancellationToken);
            return true;
        }

        if (ShardScope.FindNote(beginning, session.CurrentRole) is { } note)
            await errors.WriteLineAsync($"note: {note}", cancellationToken);
        var command = RespCommand.OfBinary([], words.Select(word => (ReadOnlyMemory<byte>)word));
        var reply = await session.SendAsync(command, cancellationToken);
        while (!reply.IsError)
        {
            await output.WriteAsync(isRaw ? ReplyText.Raw(reply) : ReplyText.Readable(reply), cancellationToken);
            if (!s_endless.Contains(command.Name) || reply.Text == "QUEUED")
                return !ReplyText.HasError(reply);
            reply = await session.Current.ReadAsync(cancellationToken);
        }

        await errors.WriteLineAsync($"(error) {reply.Text}", cancellationToken);
        return false;
    }

    /// <summary>The next line; null at the end of the input.</summary>
    private async Task<byte[]?> ReadLineAsync(
        StreamReader input, bool isInteractive, CancellationToken cancellationToken)
    {
        if (isInteractive)
            await errors.WriteAsync($"{session.Current.Pod}> ", cancellationToken);

        // A read of the standard input can't be cancelled, so Ctrl-C only ends the wait for it.
        var line = await Task.Run(input.ReadLine).WaitAsync(cancellationToken);
        return line is null ? null : Encoding.Latin1.GetBytes(line);
    }
}
