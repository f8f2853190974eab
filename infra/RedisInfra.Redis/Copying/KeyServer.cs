using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Redis.Copying;

/// <summary>A server that keys are copied from or to, however it is reached.</summary>
/// <param name="Name">Its name in messages.</param>
/// <param name="SendAsync">Sends commands in one pipeline. Errors are among the replies.</param>
internal sealed record KeyServer(
    string Name, Func<IReadOnlyList<RespCommand>, CancellationToken, Task<RespValue[]>> SendAsync)
{
    public static KeyServer From(RespConnection connection) => new(connection.Name, connection.ExecuteManyAsync);

    /// <exception cref="RedisErrorException">The first error among the replies.</exception>
    public async Task<RespValue[]> ExecuteAsync(
        IReadOnlyList<RespCommand> commands, CancellationToken cancellationToken)
    {
        var replies = await SendAsync(commands, cancellationToken);
        var failed = Array.FindIndex(replies, reply => reply.IsError);
        if (failed >= 0)
            throw new RedisErrorException($"{commands[failed].Name} at {Name}", replies[failed].Text);
        return replies;
    }

    /// <exception cref="RedisErrorException">The reply is an error.</exception>
    public async Task<RespValue> ExecuteAsync(RespCommand command, CancellationToken cancellationToken) =>
        (await ExecuteAsync([command], cancellationToken))[0];

    public async Task<InfoText> InfoAsync(string section, CancellationToken cancellationToken) =>
        InfoText.Parse((await ExecuteAsync(RespCommand.Create("INFO", section), cancellationToken)).Text);
}
