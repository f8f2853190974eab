using System.Globalization;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Connect;

/// <summary>
/// Sends commands to the right pod, and follows the redirections of a Redis Cluster. A lost connection ends the
/// session, because it isn't known whether the last command was carried out, and an open transaction would be gone.
/// </summary>
internal sealed class Session(DeploymentPods pods) : IAsyncDisposable
{
    private const int MaxRedirections = 5;
    private readonly Dictionary<string, Connection> _open = [];

    /// <summary>
    /// The last AUTH and SELECT commands. They are sent again to each pod that a command is redirected to.
    /// </summary>
    private readonly SortedDictionary<string, RespCommand> _settings = new(StringComparer.Ordinal);

    private IReadOnlyList<PodRole> _roles = [];
    private bool _isWatching;

    /// <summary>Whether commands are only queued, until EXEC.</summary>
    public bool IsInTransaction { get; private set; }

    /// <summary>The connection that gave the last reply.</summary>
    public Connection Current { get; private set; } = null!;

    /// <summary>The role of the <see cref="Current"/> pod; null if the user has chosen the pod.</summary>
    public PodRole? CurrentRole => _roles.FirstOrDefault(role => role.Pod == Current.Pod);

    /// <exception cref="DiagnosticException">RI6073: there is no master.</exception>
    public static async Task<Session> StartAsync(DeploymentPods pods, CancellationToken cancellationToken)
    {
        var session = new Session(pods);
        if (pods.Target.Pod is { } pod)
        {
            await session.UseAsync(pod, cancellationToken);
            // Lets a replica of a Redis Cluster answer reads.
            if (await pods.RolesAsync(cancellationToken) is [{ Node.IsReplica: true }])
                await session.Current.SendAsync(RespCommand.Create("READONLY"), cancellationToken);
            return session;
        }

        session._roles = await pods.RolesAsync(cancellationToken);
        var first = PodRole.First(session._roles) ?? await pods.FindBusyAsync(cancellationToken)
            ?? throw new DiagnosticException(PodRole.DescribeNoChoice(pods.Target.Name, session._roles));
        await session.UseAsync(first, cancellationToken);
        return session;
    }

    /// <summary>The reply. A redirection that isn't followed is an error like any other.</summary>
    public async Task<RespValue> SendAsync(RespCommand command, CancellationToken cancellationToken)
    {
        var reply = await Current.SendAsync(command, cancellationToken);
        // Don't follow redirections after MULTI or WATCH, because their state only exists on the current connection.
        var mayRedirect = pods.Target.Pod is null && !IsInTransaction && !_isWatching;
        if (mayRedirect)
            reply = await FollowRedirectionsAsync(command, reply, cancellationToken);

        if (command.Name is "AUTH" or "SELECT" && reply.Text == "OK")
            _settings[command.Name] = command;
        TrackTransaction(command, reply);
        return reply;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in _open.Values)
            await connection.DisposeAsync();
    }

    private async Task<RespValue> FollowRedirectionsAsync(
        RespCommand command, RespValue reply, CancellationToken cancellationToken)
    {
        for (var count = 0; count < MaxRedirections && reply.ErrorCode is "MOVED" or "ASK"; count++)
        {
            var isAsk = reply.ErrorCode == "ASK";
            var slot = int.Parse(reply.Text.Split(' ')[1], CultureInfo.InvariantCulture);
            var knowsOtherOwner = PodRole.Owner(_roles, slot) is { } owner && owner != Current.Pod;
            var areRolesStale = isAsk || count > 0 || !knowsOtherOwner;
            if (areRolesStale)
                _roles = await pods.RolesAsync(cancellationToken);

            var importer = isAsk ? PodRole.Importer(_roles, slot) : null;
            var pod = importer ?? PodRole.Owner(_roles, slot);
            if (pod is null)
                break;
            await UseAsync(pod, cancellationToken);
            if (isAsk)
                await Current.SendAsync(RespCommand.Create("ASKING"), cancellationToken);
            reply = await Current.SendAsync(command, cancellationToken);
        }

        return reply;
    }

    private void TrackTransaction(RespCommand command, RespValue reply)
    {
        switch (command.Name, reply.Text)
        {
            case ("MULTI", "OK"):
                IsInTransaction = true;
                break;
            case ("WATCH", "OK"):
                IsInTransaction = false;
                _isWatching = true;
                break;
            case ("UNWATCH", "OK") or ("RESET", "RESET"):
            case ("EXEC" or "DISCARD", _) when IsInTransaction:
                IsInTransaction = false;
                _isWatching = false;
                break;
        }
    }

    private async Task UseAsync(string pod, CancellationToken cancellationToken)
    {
        if (!_open.ContainsKey(pod))
            _open[pod] = await pods.OpenAsync(pod, cancellationToken);
        Current = _open[pod];
        foreach (var setting in _settings.Values)
        {
            if (await Current.SendAsync(setting, cancellationToken) is { IsError: true } refusal)
                throw new IOException($"{pod} refuses {setting}: {refusal.Text}");
        }
    }
}
