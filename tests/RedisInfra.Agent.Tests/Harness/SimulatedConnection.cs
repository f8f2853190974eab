using RedisInfra.Admin.Tests.Cluster.Simulation.Commands;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Harness;

/// <summary>An agent's connection to one process of a simulated server.</summary>
internal sealed class SimulatedConnection(World world, SimulatedPod client, SimulatedPod server, TimeProvider time)
    : IRedisConnection
{
    private const int TimeoutMs = 5_000;
    private const int RetryMs = 250;

    private readonly ServerProcess? _process = server.Process;
    private readonly CommandWords _decoder = new();
    private bool _isClosed;

    public bool IsOpen => !_isClosed && IsSameProcess;

    private bool IsSameProcess => server.Process == _process;

    public async Task<RespValue[]> ExecuteManyAsync(
        IReadOnlyList<RespCommand> commands, CancellationToken cancellationToken = default)
    {
        var decoded = commands.Select(Decode).ToArray();
        // The world may change between an observation and the command that follows from it.
        if (decoded.Any(ChangesRoleOrData))
            await Task.Delay(TimeSpan.FromMilliseconds(world.Between(1, 25)), time, cancellationToken);
        for (var waitedMs = 0; IsOpen && !client.Reaches(server); waitedMs += RetryMs)
        {
            if (waitedMs >= TimeoutMs)
                throw TimeOut(decoded);
            await Task.Delay(TimeSpan.FromMilliseconds(RetryMs), time, cancellationToken);
        }

        return IsOpen
            ? Array.ConvertAll(decoded, server.Execute)
            : throw new RedisConnectionException(ConnectionFailure.Closed, $"{server.Host} closed the connection");
    }

    public async Task<RespValue> ExecuteAsync(RespCommand command, CancellationToken cancellationToken = default)
    {
        var reply = (await ExecuteManyAsync([command], cancellationToken))[0];
        return reply.IsError ? throw new RedisErrorException(command.Name, reply.Text) : reply;
    }

    public ValueTask DisposeAsync()
    {
        _isClosed = true;
        return ValueTask.CompletedTask;
    }

    private static bool ChangesRoleOrData(string[] words) =>
        words is ["REPLICAOF" or "FAILOVER" or "BGSAVE" or "PUBLISH", ..] or [_, "SET" or "FAILOVER", ..];

    private string[] Decode(RespCommand command)
    {
        _decoder.Read(command);
        var words = new string[_decoder.Count];
        for (var index = 0; index < words.Length; index++)
            words[index] = _decoder.Text(index);
        return words;
    }

    private RedisConnectionException TimeOut(string[][] commands)
    {
        _isClosed = true;
        if (commands.Any(ChangesRoleOrData))
            world.Begin(ExecuteLate(commands));
        return new(ConnectionFailure.TimedOut, $"{server.Host} didn't answer");
    }

    /// <summary>A frozen server finds the commands when it goes on, even if their client has given up.</summary>
    private IEnumerable<int> ExecuteLate(string[][] commands)
    {
        while (IsSameProcess && !client.Reaches(server))
            yield return RetryMs;
        foreach (var words in commands.Where(_ => IsSameProcess))
            server.Execute(words);
    }
}
