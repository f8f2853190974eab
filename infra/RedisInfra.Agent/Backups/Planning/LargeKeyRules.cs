using RedisInfra.Agent.Errors;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>
/// The refusals of keys that are too large for a limit of their server. A restore changes no setting: it would need
/// CONFIG SET, with which a client can take control of a server, and a killed Job couldn't revert the change.
/// </summary>
public static class LargeKeyRules
{
    /// <summary>The lowest value that proto-max-bulk-len and client-query-buffer-limit can have.</summary>
    public const long LowestLimit = 1 << 20;

    public const string StringLimit = "proto-max-bulk-len";
    public const string CommandLimit = "client-query-buffer-limit";

    /// <summary>The refusal of a key that exceeds <see cref="StringLimit"/> or <see cref="CommandLimit"/>.</summary>
    public static Diagnostic Exceeds(ServerReading master, LargeKey key, string setting)
    {
        var effect = setting == CommandLimit
            ? $"The server has closed the connection when it got the key, as it does above its {setting}"
            : $"That is more than the server's {setting} allows";
        var mebibytes = (key.Bytes >> 20) + 2;
        return AgentErrors.KeyTooLarge.At(
            master.Server.Shard, $"{Describe(key)} {effect}.",
            remedy: $"Set {setting} to at least {mebibytes}mb in config, run up, and restore again.");
    }

    /// <summary>The refusal of a key for whose payload maxmemory has no room.</summary>
    public static Diagnostic ExceedsMaxMemory(ServerReading master, LargeKey key) => AgentErrors.KeyTooLarge.At(
        master.Server.Shard, $"{Describe(key)} The server's maxmemory has no room for that.",
        remedy: "Give the servers more memory until the restore has finished.");

    /// <summary>Why a master would be killed while it gets its large keys; null if it wouldn't.</summary>
    /// <param name="master">The master before the restore writes.</param>
    /// <param name="request">The declaration of the servers, which a test restore only imitates.</param>
    /// <param name="keys">The keys that it gets by one large RESTORE each, in their order.</param>
    public static Diagnostic? CheckPeak(ServerReading master, RestoreRequest request, IEnumerable<LargeKey> keys)
    {
        var limit = request.MemoryLimit;
        var hasReplicas = request.Backlog > 0;
        // Beside the command, a server holds two copies on their way to the AOF, or one copy for all replicas.
        var copiesWithoutAof = hasReplicas ? 2 : 1;
        var copies = request.HasAof ? 3 : copiesWithoutAof;
        var held = ServerLimits.ReserveToLoad + master.Info.DataMemory;
        var worst = (Peak: limit, Key: (LargeKey?)null);
        foreach (var key in keys)
        {
            held += key.Memory;
            var peak = held + (copies * key.Bytes);
            if (peak > worst.Peak)
                worst = (peak, key);
        }

        if (limit == 0 || worst.Key is null)
            return null;
        return AgentErrors.KeyTooLarge.At(
            master.Server.Shard,
            $"{Describe(worst.Key)} The server would need {Amounts.Bytes(worst.Peak)} for a moment, and its memory "
            + $"limit is {Amounts.Bytes(limit)}.",
            remedy: $"Set resources.memory to at least {(worst.Peak >> 20) + 8}Mi until the restore has finished.");
    }

    internal static string Describe(LargeKey key) =>
        $"The key {key.Name} of type {key.Type} needs {Amounts.Bytes(key.Bytes)} in one piece.";
}

/// <summary>A key of a restore that may exceed a limit of its server.</summary>
/// <param name="Name">Its name for messages.</param>
/// <param name="Type">What TYPE replies for it.</param>
/// <param name="Bytes">The size of the longest argument with which it is sent.</param>
/// <param name="Memory">The bytes that it takes in a server.</param>
public sealed record LargeKey(string Name, string Type, long Bytes, long Memory);
