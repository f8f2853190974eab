using RedisInfra.Admin.Servers;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The state of an atomic migration, as a server reports it.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Slots">Its slots, as the server writes them.</param>
/// <param name="State">Its state, as the server names it.</param>
/// <param name="Error">Its error, or "".</param>
internal sealed record SlotTaskState(string Id, string Slots, string State, string Error)
{
    private static readonly string[] s_done = ["completed", "success"];

    /// <summary>Whether it has ended, with or without success.</summary>
    public bool HasEnded => SlotTasksText.HasEnded(State);

    /// <summary>Whether it has moved all slots.</summary>
    public bool IsDone => s_done.Contains(State);
}
