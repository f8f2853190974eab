using System.Globalization;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Twemproxy.Proxies;

namespace RedisInfra.Agent;

/// <summary>Starts and ends nutcracker and HAProxy. The files on their command lines identify them.</summary>
internal sealed class ProxyProcesses
{
    private static readonly string s_folder = Pod.PathOf($"{PodLayout.RunFolder}/proxy");
    private static readonly TimeSpan s_within = TimeSpan.FromSeconds(10), s_lookAgain = TimeSpan.FromMilliseconds(5);

    private (AccessFolder Folder, ProxyAccess Access)? _mounted;

    /// <inheritdoc cref="ProxyObservation.RefusedFront"/>
    public string? RefusedFront { get; private set; }

    /// <summary>Answers of shards that the last agent hasn't used may be outdated by now.</summary>
    public ProxyState State { get; private set; } =
        StateFile.Read(StateFile.Default.ProxyState) is { Nutcrackers: [_, ..] } left ? left : new();

    public ProxyConfiguration Wanted => new(
        State, Access, s_folder, int.Parse(Pod.Variable(PodLayout.StatsPort), CultureInfo.InvariantCulture),
        Pod.Variable(PodLayout.PodIps).Split(','))
    {
        Any = System.Net.Sockets.Socket.OSSupportsIPv6 ? "::" : "0.0.0.0",
    };

    private ProxyAccess Access
    {
        get
        {
            var files = AccessFolder.Now;
            return _mounted is var (known, access) && known == files ? access : (_mounted = (files, new(
                files.Read("password").Split('\n'), files.Read("ports").Split(' '), files.Certificates))).Value.Access;
        }
    }

    public static ProxyObservation Look()
    {
        var own = Processes.All().Select(one => (one.Id, File: Path.GetFileName(Array.Find(
            one.Words, word => word.StartsWith($"{s_folder}/", StringComparison.Ordinal)) ?? ""))).ToList();
        return new(
            Gate.IsWatched,
            own.Where(one => one.File.EndsWith(".yml", StringComparison.Ordinal))
                .ToLookup(one => int.Parse(one.File[..^".yml".Length], CultureInfo.InvariantCulture), one => one.Id),
            [.. own.Where(one => one.File == ProxyConfiguration.FrontFile).Select(one => one.Id)])
        {
            HasHaproxy = File.Exists(Pod.PathOf(PodLayout.HasHaproxy)),
        };
    }

    public void Save(ProxyState state)
    {
        StateFile.Write(state, StateFile.Default.ProxyState);
        State = state;
    }

    public async Task DoAsync(ProxyDecision decision)
    {
        var others = State.Nutcrackers.Where(one => one.Number != decision.Nutcracker?.Number);
        switch (decision)
        {
            case { Step: ProxyStep.Stop }:
                await StopAsync();
                break;
            case { Step: ProxyStep.Note, Nutcracker: { } noted }:
                Save(State with { Nutcrackers = [.. others, noted] });
                break;
            case { Step: ProxyStep.Start, Nutcracker: { } desired }:
                Save(State with { Nutcrackers = [.. others, desired] });
                await StartAsync(desired);
                break;
            case { Step: ProxyStep.Retire, Nutcracker: { } old }:
                await EndAsync(seen => seen.Nutcrackers[old.Number]);
                Save(State with { Nutcrackers = [.. others] });
                break;
            case { Step: ProxyStep.StartFront }:
                await StartFrontAsync();
                break;
        }
    }

    private static async Task EndAsync(Func<ProxyObservation, IEnumerable<int>> which) => await UntilAsync(
        "the proxy doesn't end",
        () =>
        {
            var left = which(Look()).ToList();
            left.ForEach(Linux.Kill);
            return Task.FromResult(left is []);
        });

    private static async Task UntilAsync(string failure, Func<Task<bool>> holds)
    {
        var start = TimeProvider.System.GetTimestamp();
        while (!await holds())
        {
            var waited = TimeProvider.System.GetElapsedTime(start);
            if (waited > s_within)
                throw new IOException($"{failure}: see the log of its container");
            await Task.Delay(s_lookAgain + (waited / 8));
        }
    }

    /// <summary>First the files, so that a process whose start is under way can't serve.</summary>
    private async Task StopAsync()
    {
        if (Directory.Exists(s_folder))
            Directory.Delete(s_folder, recursive: true);
        await EndAsync(seen => seen.All);
        Save(new());
    }

    private async Task StartAsync(Nutcracker nutcracker)
    {
        var (wanted, file) = (Wanted, $"{Directory.CreateDirectory(s_folder).FullName}/{nutcracker.Number}.yml");
        Pod.Write(file, wanted.FileOf(nutcracker));
        Gate.Send($"nutcracker -c {file} -s {wanted.StatsPort} -a {wanted.AddressOf(nutcracker)}"
            + $" -m {Pod.Variable(PodLayout.MbufBytes)} --output="); // That of Debian would log to a file.
        // It opens the ports of its pools in their order.
        await UntilAsync("nutcracker doesn't start", async () => await Network.OrNullAsync(s_within, async token =>
        {
            using var socket = await Network.ConnectAsync(
                ProxyHealth.HostOf(wanted, nutcracker), State.Served()[^1].Port, token);
            return socket;
        }) is not null);
    }

    private async Task StartFrontAsync()
    {
        var (wanted, before) = (Wanted, Look().Haproxies);
        var (socket, hasSocket) = ($"{s_folder}/{ProxyConfiguration.FrontSocket}", before.Contains(State.Haproxy ?? 0));
        foreach (var (name, text) in wanted.FrontFiles)
            Pod.Write($"{s_folder}/{name}", text);
        Gate.Send($"haproxy -db -f {s_folder}/{ProxyConfiguration.FrontFile}{(hasSocket ? $" -x {socket}" : "")}"
            + (before is [] ? "" : $" -sf {string.Join(' ', before)}"));
        var id = 0;
        try
        {
            // The old one answers until the new one has taken over.
            await UntilAsync("HAProxy doesn't start", async () =>
            {
                id = Look().Haproxies.Except(before).FirstOrDefault();
                var info = await Network.OrNullAsync<string>(s_within, async token =>
                    await Network.ExchangeAsync(Network.ConnectAsync(socket, token), "show info\n", token));
                return info?.Contains($"\nPid: {id}\n", StringComparison.Ordinal) is true;
            });
            Save(State with { Haproxy = id, Front = wanted.Front });
        }
        catch (IOException) when (hasSocket && Look().Haproxies.All(before.Contains))
        {
            RefusedFront = wanted.Front;
        }
    }
}
