using RedisInfra.Agent.Cluster;
using RedisInfra.Agent.Memory.Planning;
using RedisInfra.Agent.Servers.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Servers;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Files;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Servers;

/// <summary>Gives a running server the users, settings, ports and certificates that the pod mounts.</summary>
internal sealed class Reloader(ServerFiles files, LocalServer server)
{
    private const string CheckedUser = "redisinfra-check";

    /// <summary>
    /// A setting with a value that every version refuses. Redis then rolls back the settings that precede it in the
    /// same CONFIG SET, which lets them be tried without any effect.
    /// </summary>
    private static readonly KeyValuePair<string, string> s_invalid = new("rdbcompression", "maybe");

    /// <summary>Whether the server lacks something that the pod mounts.</summary>
    public bool IsOutdated => files.State.AppliedAccessVersion != files.Access.Version
        || files.Configure(files.State).State.Certificates != files.State.Certificates;

    /// <param name="revertsManualChanges">Only an update reverts changes that were made by hand, because its preview
    /// has named them.</param>
    /// <param name="lowersMaxMemory">Whether an update has checked the data against the declared maxmemory.</param>
    /// <exception cref="RedisErrorException">
    /// Redis refuses a user or a setting. The next call tries it again.
    /// </exception>
    public async Task ReloadAsync(bool revertsManualChanges, bool lowersMaxMemory = false)
    {
        var current = await server.ReadSetupAsync();
        var info = await server.InfoAsync("server");
        var process = files.Pod.Processes.Find((int)info.Number("process_id"));
        var wanted = files.Configure(files.State with { Process = process });
        var hasNewCertificates = wanted.State.Certificates?.Used != files.State.Certificates?.Used;
        var settings = wanted.SettingChanges(current, info.Text("valkey_version"));
        if (lowersMaxMemory)
            settings["maxmemory"] = $"{files.MaxMemory}";
        var ports = wanted.PortChanges(hasNewCertificates);
        if (files.Kind == ServerKind.Sentinel && settings.Count + ports.Count > 0)
        {
            files.Pod.Processes.Kill(process?.Id ?? throw new IOException("the Sentinel has ended"));
            throw new IOException("the Sentinel restarts: only then it reads ports, certificates and its password");
        }

        var manualChanges = BeginReload(wanted, current, changing: settings.Keys.Concat(ports.Keys));
        if (revertsManualChanges)
        {
            // A value that Redis refuses is still reported as drift.
            foreach (var setting in manualChanges.Where(ServerSetup.IsSafe))
                await TryAsync(() => server.SetAsync([setting]));
        }

        foreach (var command in wanted.UserCommands(current))
            await server.SendAsync(command);
        await DisconnectUsersAsync(wanted);
        await server.SetAsync(settings);
        if (info.Text("valkey_version") != "")
            await SwitchOffCopyAvoidanceAsync();
        files.WriteTlsFiles(wanted);
        await server.SetAsync(ports);
        if (ports.TryGetValue(Announcement.BusDirective, out var busPort))
            await new ClusterLinks(files, server).RelinkAsync(busPort);

        var reloaded = await server.ReadSetupAsync();
        if (current.Drift(reloaded).Any(change => change.IsUser))
            files.Save(files.State with { UsersChangedAt = files.Pod.Time.GetUtcNow() });
        FinishReload(wanted, reloaded, manualChanges);
    }

    public async Task<AgentReply> FindDriftAsync()
    {
        if (files.State is not { AppliedAccessVersion: not null, DriftBaseline: { } baseline })
            return new(AgentOutcome.Unavailable, "its server doesn't have the mounted users and settings yet");
        return AgentReply.Done with { Drift = baseline.Drift(await server.ReadSetupAsync()) };
    }

    public async Task<AgentReply> CheckUsersAsync(string lines)
    {
        var reply = await CheckAsync(
            ConfigText.Lines(lines).Select(words => (words[1], words[2..])),
            rules => server.SendAsync(["ACL", "SETUSER", CheckedUser, .. rules, "off"]));
        await server.SendAsync("ACL", "DELUSER", CheckedUser);
        return reply;
    }

    public Task<AgentReply> CheckSettingsAsync(string lines) => CheckAsync(
        ConfigText.Settings(lines).Select(setting => ($"{setting.Key} {setting.Value}", setting)),
        async setting =>
        {
            try
            {
                await server.SetAsync([setting, s_invalid]);
            }
            catch (RedisErrorException last) when (last.Error.Contains($"'{s_invalid.Key}'", StringComparison.Ordinal))
            {
                // Redis has accepted the first setting.
            }
        });

    /// <summary>Whether Redis would refuse the same command again, and isn't only busy.</summary>
    public static bool IsRefusal(RedisErrorException error) =>
        error.Code == "ERR" && !ServerPlanner.IsTooManyClients(error.Error);

    private static async Task<AgentReply> CheckAsync<T>(IEnumerable<(string Name, T Value)> all, Func<T, Task> check)
    {
        var refusals = new List<string>();
        foreach (var (name, value) in all)
        {
            if (await TryAsync(() => check(value)) is { } refusal)
                refusals.Add($"{name}: {refusal.Split("') - ", 2)[^1]}"); // Before that, Redis repeats the name.
        }

        return refusals.Count == 0 ? AgentReply.Done : new(AgentOutcome.Refused, string.Join("; ", refusals));
    }

    /// <returns>The error with which Redis has refused the command; null if Redis has accepted it.</returns>
    private static async Task<string?> TryAsync(Func<Task> send)
    {
        try
        {
            await send();
            return null;
        }
        catch (RedisErrorException error) when (IsRefusal(error))
        {
            return error.Error;
        }
    }

    private async Task DisconnectUsersAsync(ServerConfiguration wanted)
    {
        if (files.State.UsersToDisconnect is not { } users)
            return;

        // A user that was deleted since has no connections, and Redis would refuse its name.
        foreach (var user in users.Intersect(wanted.RulesByUser.Keys))
            await server.SendAsync("CLIENT", "KILL", "USER", user);
        files.Save(files.State with { UsersToDisconnect = null });
        files.Pod.Log.Write("disconnect", $"a password of {Amounts.List(users)} was withdrawn");
    }

    private async Task SwitchOffCopyAvoidanceAsync()
    {
        var supported = await server.GetSettingsAsync([.. CopyAvoidance.SettingNames]);
        await server.SetAsync(CopyAvoidance.SwitchOff(supported.Keys, files.Config));
    }

    /// <summary>Saves what is about to change, so that an interrupted reload is repeated.</summary>
    /// <returns>The settings that were changed by hand, with the values that they should have.</returns>
    private Dictionary<string, string> BeginReload(
        ServerConfiguration wanted, ServerSetup current, IEnumerable<string> changing)
    {
        var manualChanges = files.State is { Conversion: Conversion.None, DriftBaseline: { } expected }
            ? expected.ChangedIn(current)
            : [];
        var given = files.State.LastSentSettings?.ToDictionary() ?? [];
        foreach (var name in changing)
        {
            manualChanges.Remove(name);
            given[name] = null;
        }

        var toDisconnect = wanted.UsersThatLoseAPassword(current).Union(files.State.UsersToDisconnect ?? []).ToList();
        files.Save(wanted.State with
        {
            AppliedAccessVersion = null,
            UsersToDisconnect = toDisconnect.Count > 0 ? toDisconnect : null,
            LastSentSettings = given,
            DriftBaseline = new(current.Users, manualChanges),
        });
        return manualChanges;
    }

    /// <summary>Saves what the server should report from now on, so that later changes by hand are found.</summary>
    private void FinishReload(ServerConfiguration wanted, ServerSetup current, Dictionary<string, string> manualChanges)
    {
        var expectedSettings = current.Settings.ToDictionary(
            setting => setting.Key, setting => manualChanges.GetValueOrDefault(setting.Key, setting.Value));

        // A member of a cluster starts fenced, and gets the declared value a moment later.
        if (WriteFence.ReplicasIn(expectedSettings) == WriteFence.CutOff)
            expectedSettings[WriteFence.ReplicasSetting] = wanted.DeclaredMinReplicas();
        files.Save(files.State with
        {
            AppliedAccessVersion = wanted.Access.Version,
            LastSentSettings = wanted.DesiredSettings,
            DriftBaseline = current with { Settings = expectedSettings },
        });
    }
}
