using RedisInfra.Agent.Events.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Events;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Events;

/// <summary>
/// Keeps the agent's decisions and its server's role in memory, for <c>redisinfra events</c> and for Prometheus. It
/// touches no file, so no volume can delay a decision: <see cref="EventFile"/> saves the history in the background.
/// </summary>
/// <param name="time">The clock.</param>
/// <param name="output">The log that also gets each event.</param>
internal sealed class EventRecorder(TimeProvider time, IDecisionLog output) : IDecisionLog
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, int> _countByName = [];
    private int _roleChanges;

    public event Action<PodEvent>? Recorded;

    public EventHistory History { get; private set; } = new(time.GetUtcNow(), []);

    public RoleState Role { get; set; } = new(ServingRole.None);

    /// <summary>Why the history on the volume isn't read or saved; null if it is, and without a volume.</summary>
    public string? VolumeProblem { get; set; }

    public DateTimeOffset? MasterSince => Role is { Role: ServingRole.Master } role ? role.Since : null;

    /// <inheritdoc cref="Contract.Pods.HealthReport.LostWrites"/>
    public PodEvent? LostWrites => History.Events.LastOrDefault(
        entry => entry.Name == EventNames.LostWrites && time.GetUtcNow() - entry.Time < TimeSpan.FromDays(1));

    public void Write(string decision, string reason, IReadOnlyList<Diagnostic>? diagnostics = null)
    {
        output.Write(decision, reason, diagnostics);
        var added = PodEvent.FromLog(time.GetUtcNow(), decision, reason);
        lock (_lock)
        {
            History = History.Add(added);
            _countByName[added.Name] = _countByName.GetValueOrDefault(added.Name) + 1;
        }

        Recorded?.Invoke(added);
    }

    /// <summary>Records an event if the role is a new one. Only the supervisor's loop calls this method.</summary>
    public void NoteRole(RoleChange change)
    {
        var last = Role;
        var isNewRole = change.State.Role != last.Role;
        Role = last with
        {
            Role = change.State.Role,
            Master = change.State.Master,
            Since = isNewRole ? time.GetUtcNow() : last.Since,
        };
        if (isNewRole)
            _roleChanges++;
        if (change.DiffersFrom(last))
            Write(change.Name, change.Reason);
    }

    /// <summary>Adds the events of earlier agents. The counters don't change.</summary>
    public void Inherit(EventHistory earlier)
    {
        lock (_lock)
            History = History.After(earlier);
    }

    /// <summary>The metrics in the text format of Prometheus.</summary>
    public string Metrics()
    {
        Dictionary<string, int> counts;
        lock (_lock)
            counts = new(_countByName);
        var role = Role.Role;
        var roles = new Dictionary<string, int>
        {
            ["master"] = role == ServingRole.Master ? 1 : 0,
            ["replica"] = role == ServingRole.Replica ? 1 : 0,
        };
        var lastFailover = History.Events.LastOrDefault(entry => entry.Kind == EventKind.Failover);
        return string.Concat(
            MetricsText.Labeled(AgentMetrics.Role, "role", roles, "1 for the role that the server has."),
            MetricsText.Single(AgentMetrics.RoleChanges, _roleChanges, "How often the server has got or lost a role."),
            MetricsText.Single(
                AgentMetrics.Failovers, counts.GetValueOrDefault(EventNames.Failover),
                "The promotions of this server in place of a master that had failed."),
            MetricsText.Single(
                AgentMetrics.Switchovers, counts.GetValueOrDefault(EventNames.Switchover),
                "The planned promotions of this server."),
            MetricsText.Single(
                AgentMetrics.LastFailover, lastFailover?.Time.ToUnixTimeSeconds() ?? 0,
                "The time of the last failover that has promoted this server, or 0."),
            MetricsText.Labeled(AgentMetrics.Decisions, "decision", counts, "The lines in the agent's log."));
    }
}
