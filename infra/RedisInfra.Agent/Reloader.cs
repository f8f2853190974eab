using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Gives a running server the users, settings, ports and certificates that the pod mounts.</summary>
internal sealed class Reloader(Pod pod, LocalServer server)
{
    private const string CheckedUser = "redisinfra-check";

    /// <summary>A value that every version refuses. Redis then takes back the settings before it.</summary>
    private static readonly KeyValuePair<string, string> s_invalid = new("rdbcompression", "maybe");

    /// <summary>Whether the server lacks something that the pod mounts.</summary>
    public bool IsOutdated => pod.State.Applied != pod.Access.Version
        || pod.Configure(pod.State).State.Certificates != pod.State.Certificates;

    /// <param name="setsBack">Whether changes by hand are set back. Only an update does that, because its preview has
    /// named them.</param>
    /// <exception cref="RedisErrorException">Redis refuses something. The next call sets it again.</exception>
    public async Task ReloadAsync(bool setsBack)
    {
        var (now, info) = (await server.ReadSetupAsync(), await server.InfoAsync("server"));
        var wanted = pod.Configure(pod.State with { Process = Processes.Find((int)info.Number("process_id")) });
        var settings = wanted.SettingChanges(now, info.Text("valkey_version"));
        var ports = wanted.PortChanges(wanted.State.Certificates?.Used != pod.State.Certificates?.Used);
        if (pod.Kind == ServerKind.Sentinel && settings.Count + ports.Count > 0)
        {
            Linux.Kill(wanted.State.Process?.Id ?? throw new IOException("the Sentinel has ended"));
            throw new IOException("the Sentinel restarts: only then it reads ports, certificates and its password");
        }

        var manual = pod.State is { Conversion: Conversion.None, Expected: { } before } ? before.ChangedIn(now) : [];
        var given = pod.State.Given?.ToDictionary() ?? [];
        foreach (var name in settings.Keys.Concat(ports.Keys))
        {
            manual.Remove(name);
            given[name] = null;
        }

        pod.Save(wanted.State with { Applied = null, Given = given, Expected = new(now.Users, manual) });
        foreach (var setting in manual.Where(setting => setsBack && ServerSetup.IsSafe(setting)))
            await RefusalAsync(() => server.SetAsync([setting])); // If Redis refuses, it is still reported.
        foreach (var command in wanted.UserCommands(now))
            await server.SendAsync(command);
        await server.SetAsync(settings);
        Pod.Write(wanted.TlsFiles);
        await server.SetAsync(ports);
        if (ports.TryGetValue(Announcement.BusDirective, out var busPort))
            await new NodeLinks(pod, server).RelinkAsync(busPort);

        now = await server.ReadSetupAsync();
        var expected = now.Settings.ToDictionary(one => one.Key, one => manual.GetValueOrDefault(one.Key, one.Value));
        pod.Save(pod.State with
        {
            Applied = wanted.Access.Version,
            Given = wanted.Wanted,
            Expected = now with { Settings = expected },
        });
    }

    public async Task<AgentReply> FindDriftAsync() => pod.State is { Applied: not null, Expected: { } expected }
        ? AgentReply.Done with { Drift = expected.Drift(await server.ReadSetupAsync()) }
        : new AgentReply(AgentOutcome.Unavailable, "its server doesn't have the mounted users and settings yet");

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
                // The first one was accepted.
            }
        });

    /// <summary>Whether Redis would refuse the same again, and isn't only busy.</summary>
    public static bool IsRefusal(RedisErrorException error) =>
        error.Code == "ERR" && error.Error != ServerPlanner.TooManyClients;

    private static async Task<AgentReply> CheckAsync<T>(IEnumerable<(string Name, T Value)> all, Func<T, Task> check)
    {
        var refusals = new List<string>();
        foreach (var (name, value) in all)
        {
            if (await RefusalAsync(() => check(value)) is { } refusal)
                refusals.Add($"{name}: {refusal.Split("') - ", 2)[^1]}"); // Before that, Redis repeats the name.
        }

        return refusals.Count == 0 ? AgentReply.Done : new(AgentOutcome.Refused, string.Join("; ", refusals));
    }

    private static async Task<string?> RefusalAsync(Func<Task> send)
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
}
