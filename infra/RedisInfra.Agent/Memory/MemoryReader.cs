using RedisInfra.Agent.Memory.Planning;
using RedisInfra.Agent.Servers;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Memory;

/// <summary>
/// Asks a server about its memory. A server that runs a long command or loads its AOF answers late, while its memory
/// grows. The guard then decides with the previous answer.
/// </summary>
internal sealed class MemoryReader(ServerFiles files, LocalServer server)
{
    private static readonly RespCommand[] s_questions =
    [
        RespCommand.Create(["CONFIG", "GET", .. MemoryObservation.SettingNames]),
        RespCommand.Create(["INFO", .. MemoryObservation.InfoSections]),
    ];

    private static readonly RespCommand[] s_clusterQuestions = [.. s_questions, RespCommand.Create("CLUSTER", "INFO")];

    private Task<Answer>? _question;
    private Answer? _previous;

    /// <summary>Whether the last call has returned the previous answer.</summary>
    public bool IsWaiting => _question is not null;

    /// <summary>Forgets the answers of a server that has ended.</summary>
    public void Forget()
    {
        _question = null;
        _previous = null;
    }

    /// <exception cref="RedisConnectionException">The server doesn't answer.</exception>
    /// <exception cref="RedisErrorException">The server refuses a question.</exception>
    public async Task<Answer> ReadAsync()
    {
        var question = _question ?? AskAsync();
        if (_previous is not null)
        {
            await ((Task)question).WaitAsync(GuardPlanner.BusyInterval, files.Pod.Time)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!question.IsCompleted)
            {
                _question = question;
                return _previous;
            }
        }

        _question = null;
        return _previous = await question;
    }

    private async Task<Answer> AskAsync()
    {
        var replies = await server.SendManyAsync(files.Kind == ServerKind.Cluster ? s_clusterQuestions : s_questions);
        // A server that loads its files only refuses CLUSTER INFO.
        if (Array.FindAll(replies, reply => reply is { IsError: true, ErrorCode: not "LOADING" }) is [var refusal, ..])
            throw new RedisErrorException("INFO", refusal.Text);

        var info = InfoText.Parse(string.Join('\n', replies.Skip(1).Select(reply => reply.Text)));
        return new(info, replies[0].ToFields());
    }

    internal sealed record Answer(InfoText Info, Dictionary<string, string> Settings);
}
