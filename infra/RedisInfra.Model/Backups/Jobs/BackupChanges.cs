using RedisInfra.Contract.Backups;

namespace RedisInfra.Model.Backups.Jobs;

/// <summary>Decides which changes of a deployment need a backup first.</summary>
public static class BackupChanges
{
    /// <summary>Why a change to these settings needs a backup first; empty if it needs none.</summary>
    public static IReadOnlyList<string> RisksAfter(this BackupSettings settings, BackupSettings running)
    {
        List<string> risks = [];
        if (settings.Image != running.Image)
            risks.Add("the image changes");
        if (settings.CountShards() < running.CountShards())
            risks.Add("shards are removed");
        if (settings.Ring != running.Ring)
            risks.Add("the ring changes");
        if (settings.Consent != "" && settings.Consent != running.Consent)
            risks.Add("data may be lost");
        if (settings.ChangesKeyAfter(running))
            risks.Add("the key changes");
        return risks;
    }

    /// <summary>Whether a change to these settings replaces, adds or removes the encryption key.</summary>
    public static bool ChangesKeyAfter(this BackupSettings settings, BackupSettings running) =>
        running.RequiredFingerprint is not null && settings.RequiredFingerprint != running.RequiredFingerprint;

    /// <summary>Whether a change to these settings removes shards or changes the ring.</summary>
    public static bool MovesKeysAfter(this BackupSettings settings, BackupSettings running) =>
        settings.CountShards() < running.CountShards() || settings.Ring != running.Ring;

    /// <summary>
    /// The settings for the backup that is taken before a change. That backup reads the old servers, and also the new
    /// servers, because an interrupted update may have moved keys to them. All servers get the new port, because their
    /// ports have already changed.
    /// </summary>
    public static BackupSettings Before(this BackupSettings settings, BackupSettings running) => settings with
    {
        Image = running.Image,
        Servers = [.. running.Servers.Concat(settings.Servers).DistinctBy(server => server.Host)
            .Select(server => server with { Port = settings.Servers[0].Port })],
    };
}
