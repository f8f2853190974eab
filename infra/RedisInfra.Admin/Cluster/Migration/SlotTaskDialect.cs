using System.Globalization;
using RedisInfra.Contract.Cluster;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Admin.Cluster.Migration;

/// <summary>The commands and replies for atomic slot migrations, which differ between Redis and Valkey. Pure.</summary>
internal abstract class SlotTaskDialect
{
    public static SlotTaskDialect For(MigrationMethod method) => method switch
    {
        MigrationMethod.RedisImport => new RedisImport(),
        MigrationMethod.ValkeyMigrateSlots => new ValkeyMigrateSlots(),
        _ => throw new InvalidOperationException($"bug in RedisInfra: {method} isn't carried out by servers"),
    };

    /// <summary>Most migrations to one destination at a time.</summary>
    public virtual int MaxImports => 1;

    /// <summary>Most keys in one migration, unless a single slot has more.</summary>
    public virtual long MaxKeys => long.MaxValue;

    /// <summary>The setting and the value with which a source pauses writes for up to a minute at the end.</summary>
    public abstract (string Setting, long Value) LongPause { get; }

    /// <summary>The member that receives the commands.</summary>
    public abstract Member Coordinator(SlotWindow window);

    /// <summary>Starts a migration.</summary>
    public abstract RespCommand Start(SlotWindow window);

    /// <summary>Lists all migrations that the server remembers.</summary>
    public abstract RespCommand List { get; }

    /// <summary>Reports one migration, perhaps among others.</summary>
    public abstract RespCommand Status(string id);

    /// <summary>
    /// Cancels a migration, unless the destination may already own its slots: then the server does nothing, and the
    /// migration is about to end.
    /// </summary>
    public abstract RespCommand Cancel(string id);

    /// <summary>Reads all migrations from a reply to <see cref="List"/> or <see cref="Status"/>.</summary>
    public IEnumerable<SlotTaskState> Read(RespValue reply)
    {
        // One migration is a list of names and values; several are a list of such lists.
        var items = reply.Items.Count > 0 && reply.Items[0].Kind != RespKind.Array ? [reply] : reply.Items;
        return items.Select(item => Read(item.ToFields()));
    }

    protected abstract SlotTaskState Read(Dictionary<string, string> fields);

    private static IEnumerable<string> Ranges(SlotWindow window) => SlotSet.FromSlots(window.Slots).Ranges
        .SelectMany(range => new[] { range.First, range.Last })
        .Select(slot => slot.ToString(CultureInfo.InvariantCulture));

    /// <summary>Redis 8.4 and later: the destination fetches.</summary>
    private sealed class RedisImport : SlotTaskDialect
    {
        public override RespCommand List => SlotMigrations.RedisList;

        public override (string Setting, long Value) LongPause => (MigrationSettings.RedisWritePause, 60_000);

        public override Member Coordinator(SlotWindow window) => window.To;

        public override RespCommand Start(SlotWindow window) =>
            RespCommand.Create(["CLUSTER", "MIGRATION", "IMPORT", .. Ranges(window)]);

        public override RespCommand Status(string id) => RespCommand.Create("CLUSTER", "MIGRATION", "STATUS", "ID", id);

        /// <summary>
        /// Cancels at the destination, which is also the member that takes ownership: it never takes the slots of a
        /// migration that it has cancelled, and doesn't find a migration whose slots it has taken (cluster_asm.c,
        /// asmTaskCancel, asmImportTakeover).
        /// </summary>
        public override RespCommand Cancel(string id) => RespCommand.Create("CLUSTER", "MIGRATION", "CANCEL", "ID", id);

        protected override SlotTaskState Read(Dictionary<string, string> fields) => new(
            fields.GetValueOrDefault("id", ""), fields.GetValueOrDefault("slots", ""),
            fields.GetValueOrDefault("state", ""), fields.GetValueOrDefault("last_error", ""));
    }

    /// <summary>Valkey 9 and later: the source sends.</summary>
    private sealed class ValkeyMigrateSlots : SlotTaskDialect
    {
        /// <summary>
        /// Cancels at the source, but only before the state failover-granted. From that state on, the destination may
        /// own the slots, and the source lets clients write as soon as its job is cancelled (cluster_migrateslots.c,
        /// clusterCommandCancelSlotMigrations, finishSlotMigrationJob). These writes would be lost when the source
        /// learns of the new owner. The state could change between a check and a command, so a script does both. The
        /// script is declared as read-only, because the source pauses writes meanwhile. CANCELSLOTMIGRATIONS cancels
        /// every job of a source, so it also isn't sent if there is another job.
        /// </summary>
        private const string CancelScript = """
            #!lua flags=no-writes
            local ended = {success = true, failed = true, cancelled = true}
            local found = false
            for _, fields in ipairs(redis.call('CLUSTER', 'GETSLOTMIGRATIONS')) do
              local job = {}
              for i = 1, #fields, 2 do job[fields[i]] = fields[i + 1] end
              if job.operation == 'EXPORT' and not ended[job.state] then
                if job.name ~= ARGV[1] or job.state == 'failover-granted' then return 0 end
                found = true
              end
            end
            if not found then return 0 end
            redis.call('CLUSTER', 'CANCELSLOTMIGRATIONS')
            return 1
            """;

        /// <summary>A destination idles for half of a migration, while its source forks, waits or deletes.</summary>
        public override int MaxImports => 3;

        /// <summary>
        /// The source deletes all keys of a migration in one step, which blocks clients for about 1 µs a key.
        /// </summary>
        public override long MaxKeys => 100_000;

        public override RespCommand List => SlotMigrations.ValkeyList;

        /// <summary>Valkey pauses writes for twice the value of this setting.</summary>
        public override (string Setting, long Value) LongPause => (MigrationSettings.ValkeyWritePause, 30_000);

        public override Member Coordinator(SlotWindow window) => window.From;

        public override RespCommand Start(SlotWindow window) => RespCommand.Create(
            ["CLUSTER", "MIGRATESLOTS", "SLOTSRANGE", .. Ranges(window), "NODE", window.ToId.Value]);

        public override RespCommand Status(string id) => List;

        public override RespCommand Cancel(string id) => RespCommand.Create("EVAL", CancelScript, "0", id);

        protected override SlotTaskState Read(Dictionary<string, string> fields) => new(
            fields.GetValueOrDefault("name", ""), fields.GetValueOrDefault("slot_ranges", ""),
            fields.GetValueOrDefault("state", ""), fields.GetValueOrDefault("message", ""));
    }
}

/// <summary>The state of an atomic migration, as a server reports it.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Slots">Its slots, as the server writes them.</param>
/// <param name="State">Its state, as the server names it.</param>
/// <param name="Error">Its error, or "".</param>
internal sealed record SlotTaskState(string Id, string Slots, string State, string Error)
{
    private static readonly string[] s_done = ["completed", "success"];

    /// <summary>Whether it has ended, with or without success.</summary>
    public bool HasEnded => SlotMigrations.HasEnded(State);

    /// <summary>Whether it has moved all slots.</summary>
    public bool IsDone => s_done.Contains(State);
}
