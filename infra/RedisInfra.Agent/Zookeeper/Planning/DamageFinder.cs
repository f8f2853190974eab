using System.Globalization;
using RedisInfra.Contract.Zookeeper;

namespace RedisInfra.Agent.Zookeeper.Planning;

/// <summary>
/// Finds the damage with which ZooKeeper would refuse to start, or would start without some of its writes. Only the
/// content of the files counts, never the way in which a server has ended. What a crash or a full disk leaves behind,
/// and ZooKeeper recovers from, isn't damage.
/// </summary>
public static class DamageFinder
{
    /// <summary>The zxid of a server without data.</summary>
    private const long NoZxid = -1;

    /// <returns>Null if no damage is found.</returns>
    /// <exception cref="IOException">A file can't be read. That says nothing about its content.</exception>
    public static FileDamage? Find(StoredFiles files)
    {
        var snapshots = Numbered(files, StoredFiles.SnapshotPrefix);
        var logs = Numbered(files, StoredFiles.LogPrefix);
        var snapshot = snapshots.FindLast(file => IsIntactSnapshot(files, file.Name));
        var replay = snapshot is null
            ? new Replay(NoZxid)
            : ReplayLogs(files, logs, snapshot.Zxid, skipsSnapshot: snapshot != snapshots[^1]);

        // A server that is stopped while it writes its first snapshot is still empty.
        var hadData = logs.Count > 0 || (snapshots.Count > 0 && ParseEpoch(files.CurrentEpoch) > 0);
        var lacksSnapshot = snapshot is null && hadData;
        var lacksServers = snapshot is not null && !IsListOfServers(files.Servers);
        var epochFault = FindEpochFault(files, Zxid.EpochOf(replay.LastZxid));
        string?[] faults =
        [
            lacksSnapshot ? "no snapshot can be read" : epochFault,
            replay.Fault,
            lacksServers ? "the list of servers is missing or can't be read" : null,
        ];
        if (faults.All(fault => fault is null))
            return null;

        var newestZxid = snapshots.Concat(logs).Select(file => file.Zxid).Append(replay.LastZxid).Max();
        var trustedEpoch = epochFault is null ? ParseEpoch(files.CurrentEpoch) : null;
        var epoch = Math.Max(Zxid.EpochOf(newestZxid), trustedEpoch ?? 0);
        return new FileDamage(string.Join("; ", faults.OfType<string>()), epoch)
        {
            LastZxid = replay.LastZxid,
            LacksSnapshot = lacksSnapshot,
            LacksServers = lacksServers,
            LosesWrites = replay.Fault is not null,
            Removals = Removals(replay, hasEpochFault: epochFault is not null),
            Truncation = replay.Truncation,
        };
    }

    /// <summary>Whether a file has at least one server, and no line that ZooKeeper would refuse.</summary>
    public static bool IsListOfServers(string text)
    {
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        return lines.Any(IsServer) && lines.All(line => IsServer(line) || IsOtherSetting(line));

        static bool IsServer(string line) => ZookeeperServer.Read(line) is not null
            && line.Split(':', ';') is [_, var peerPort, var electionPort, "participant" or "observer", .., var port]
            && new[] { peerPort, electionPort, port }.All(IsPort);

        static bool IsPort(string text) => ushort.TryParse(text, CultureInfo.InvariantCulture, out _);

        static bool IsOtherSetting(string line) => line.Split('.', '=')[0] is "version" or "group" or "weight";
    }

    /// <summary>The number in a file with an epoch; null if the file is missing or has no valid number.</summary>
    public static long? ParseEpoch(string? text) => int.TryParse(
        text?.Split('\n', '\r')[0], NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var epoch)
        ? epoch
        : null;

    /// <summary>The checks of QuorumPeer.loadDataBase, which gives a missing file the epoch of the data.</summary>
    private static string? FindEpochFault(StoredFiles files, long dataEpoch)
    {
        var current = files.CurrentEpoch is null ? dataEpoch : ParseEpoch(files.CurrentEpoch);
        var accepted = files.AcceptedEpoch is null ? dataEpoch : ParseEpoch(files.AcceptedEpoch);
        if (current < dataEpoch)
            current = ParseEpoch(files.PendingEpoch) ?? current;

        if (current is null)
            return "the file currentEpoch has no valid number";
        if (accepted is null)
            return "the file acceptedEpoch has no valid number";
        if (current < dataEpoch)
            return $"currentEpoch is {current}, but the data is from epoch {dataEpoch}";
        return accepted < current ? $"acceptedEpoch is {accepted}, which is less than currentEpoch, {current}" : null;
    }

    /// <summary>Reads the transaction logs that ZooKeeper reads after a snapshot.</summary>
    private static Replay ReplayLogs(StoredFiles files, List<NumberedFile> logs, long snapshotZxid, bool skipsSnapshot)
    {
        var last = snapshotZxid;
        var first = Math.Max(0, logs.FindLastIndex(log => log.Zxid <= snapshotZxid));
        for (var index = first; index < logs.Count; index++)
        {
            var name = logs[index].Name;
            using var file = files.Open(name);
            // A crash or a full disk can leave the newest log empty, and ZooKeeper deletes such a file.
            if (file.Length == 0 && index == logs.Count - 1)
                break;
            foreach (var (position, next) in FileFormats.ReadLog(file))
            {
                if (next is not { } zxid)
                    return Stop($"the transaction log {name} can't be read from byte {position} on", index, position);
                if (zxid <= last)
                    continue;

                // Damage can only remove transactions at the end of a file, or those that only a snapshot had.
                var mayHaveGap = position == FileFormats.HeaderBytes || skipsSnapshot;
                if (mayHaveGap && !Zxid.Follows(zxid, last))
                    return Stop($"the transactions between 0x{last:x} and 0x{zxid:x} are missing", index, position);
                last = zxid;
            }
        }

        return new Replay(last);

        Replay Stop(string fault, int index, long position)
        {
            var keepsPart = position > FileFormats.HeaderBytes;
            return new Replay(last, fault)
            {
                LostLogs = [.. logs.Skip(keepsPart ? index + 1 : index).Select(log => log.Name).Reverse()],
                Truncation = keepsPart ? (logs[index].Name, position) : null,
            };
        }
    }

    /// <summary>
    /// Without currentEpoch, a server has the epoch of its data. So a server that has lost transactions can't win an
    /// election against a server that still has them.
    /// </summary>
    private static List<string> Removals(Replay replay, bool hasEpochFault)
    {
        List<string> names = [];
        if (hasEpochFault)
            names.Add(StoredFiles.AcceptedEpochFile);
        if (hasEpochFault || replay.Fault is not null)
        {
            names.Add(StoredFiles.PendingEpochFile);
            names.Add(StoredFiles.CurrentEpochFile);
        }

        names.AddRange(replay.LostLogs);
        return names;
    }

    /// <summary>The name of a compressed snapshot has a further extension. Its content isn't checked.</summary>
    private static bool IsIntactSnapshot(StoredFiles files, string name)
    {
        using var file = files.Open(name);
        var isCompressed = name.Split('.') is [_, _, "gz" or "snappy"];
        return isCompressed ? file.Length > 0 : FileFormats.IsIntactSnapshot(file);
    }

    /// <summary>The snapshots or the transaction logs, beginning with the oldest.</summary>
    private static List<NumberedFile> Numbered(StoredFiles files, string prefix)
    {
        List<NumberedFile> numbered = [];
        foreach (var name in files.Names.Where(name => name.StartsWith(prefix, StringComparison.Ordinal)))
        {
            if (long.TryParse(name.Split('.')[1], NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var zxid))
                numbered.Add(new(name, zxid));
        }

        return [.. numbered.OrderBy(file => file.Zxid)];
    }

    private sealed record NumberedFile(string Name, long Zxid);

    /// <param name="LastZxid">The last transaction before the end of the logs, or before the fault.</param>
    /// <param name="Fault">What is wrong with the logs; null if nothing is.</param>
    private sealed record Replay(long LastZxid, string? Fault = null)
    {
        /// <summary>The logs that have nothing before the fault, beginning with the newest.</summary>
        public IReadOnlyList<string> LostLogs { get; init; } = [];

        public (string File, long Length)? Truncation { get; init; }
    }
}
