using System.Globalization;
using System.Net;
using System.Net.Sockets;
using RedisInfra.Agent.Pods;
using RedisInfra.Agent.Twemproxy.Planning;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Agent.Twemproxy;

/// <summary>Starts and ends nutcracker and HAProxy. The files on their command lines identify them.</summary>
internal sealed class ProxyProcesses(Pod pod)
{
    private const string NutcrackerExtension = ".yml";

    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(5);

    private readonly string _folder = pod.PathOf($"{PodLayout.RunFolder}/proxy");
    private Mounted? _mounted;

    /// <inheritdoc cref="ProxyObservation.RefusedFront"/>
    public string? RefusedFront { get; private set; }

    /// <summary>
    /// The proxy's state. A saved state without a nutcracker is dropped, because shards' answers that the previous
    /// agent never used may be outdated by now.
    /// </summary>
    public ProxyState State { get; private set; } =
        StateFile.Read<ProxyState>(pod) is { Nutcrackers: [_, ..] } saved ? saved : new();

    public ProxyConfiguration DesiredConfiguration => new(
        State, ReadAccess(), _folder, int.Parse(pod.Variable(PodLayout.StatsPort), CultureInfo.InvariantCulture),
        pod.Variable(PodLayout.PodIps).Split(','))
    {
        Any = pod.Network.SupportsIPv6 ? "::" : "0.0.0.0",
    };

    public ProxyObservation Observe()
    {
        var processes = pod.Processes.List().Select(process => (process.Id, File: ConfigFileOf(process))).ToList();
        var nutcrackers = processes
            .Where(process => process.File.EndsWith(NutcrackerExtension, StringComparison.Ordinal))
            .ToLookup(process => NumberOf(process.File), process => process.Id);
        var haproxies = processes.Where(process => process.File == ProxyConfiguration.FrontFile)
            .Select(process => process.Id);
        return new(pod.Processes.HasScriptAtGate(), nutcrackers, [.. haproxies])
        {
            HasHaproxy = pod.Files.Exists(pod.PathOf(PodLayout.HasHaproxy)),
        };

        static int NumberOf(string file) =>
            int.Parse(Path.GetFileNameWithoutExtension(file), CultureInfo.InvariantCulture);
    }

    public void Save(ProxyState state)
    {
        StateFile.Write(pod, state);
        State = state;
    }

    public async Task ExecuteAsync(ProxyDecision decision)
    {
        var others = State.Nutcrackers.Where(nutcracker => nutcracker.Number != decision.Nutcracker?.Number);
        switch (decision)
        {
            case { Step: ProxyStep.Stop }:
                await StopAsync();
                break;
            case { Step: ProxyStep.Start, Nutcracker: { } desired }:
                Save(State with { Nutcrackers = [.. others, desired] });
                await StartNutcrackerAsync(desired);
                break;
            case { Step: ProxyStep.Retire, Nutcracker: { } old }:
                await KillAsync(observation => observation.Nutcrackers[old.Number]);
                Save(State with { Nutcrackers = [.. others] });
                break;
            case { Step: ProxyStep.StartFront }:
                await StartHaproxyAsync();
                break;
        }
    }

    private ProxyAccess ReadAccess()
    {
        var folder = pod.Access;
        if (_mounted is { } known && known.Version == folder.Version)
            return known.Access;
        var access = new ProxyAccess(
            folder.Read("password").Split('\n'), folder.Read("ports").Split(' '), folder.Certificates);
        _mounted = new(folder.Version, access);
        return access;
    }

    /// <summary>The name of the first file on the command line that this agent has written; else empty.</summary>
    private string ConfigFileOf(ProcessEntry process) => Path.GetFileName(
        Array.Find(process.Arguments, argument => argument.StartsWith($"{_folder}/", StringComparison.Ordinal)) ?? "");

    private Task KillAsync(Func<ProxyObservation, IEnumerable<int>> select) =>
        UntilAsync("the proxy", "end", () =>
        {
            var remaining = select(Observe()).ToList();
            remaining.ForEach(pod.Processes.Kill);
            return Task.FromResult(remaining.Count == 0);
        });

    private async Task UntilAsync(string program, string verb, Func<Task<bool>> condition)
    {
        var wait = new Wait($"{program} to {verb}", s_timeout, s_pollInterval, pod.Time);
        while (!await condition())
        {
            wait.Interval = s_pollInterval + (wait.Elapsed / 8);
            if (!await wait.TryPauseAsync(CancellationToken.None))
                throw new IOException($"{program} doesn't {verb}: see the log of its container");
        }
    }

    /// <summary>
    /// Stops all processes. Their files are deleted first, so that a process that is just starting can't serve.
    /// </summary>
    private async Task StopAsync()
    {
        pod.Files.DeleteFolder(_folder, recursive: true);
        await KillAsync(observation => observation.All);
        Save(new());
    }

    private async Task StartNutcrackerAsync(Nutcracker nutcracker)
    {
        var wanted = DesiredConfiguration;
        var file = $"{_folder}/{nutcracker.Number}{NutcrackerExtension}";
        pod.Files.CreateFolder(_folder);
        pod.Files.Write(file, wanted.FileOf(nutcracker));
        // Without the empty --output, Debian's build would log to a file.
        pod.Processes.SendToGate($"nutcracker -c {file} -s {wanted.StatsPort} -a {wanted.AddressOf(nutcracker)}"
            + $" -m {pod.Variable(PodLayout.MbufBytes)} --output=");

        // nutcracker opens the ports of its pools in their order.
        var lastPool = ProxyHealth.EndPointOf(wanted, nutcracker, State.Served()[^1].Port);
        await UntilAsync("nutcracker", "start", () => IsListeningAsync(lastPool));
    }

    private async Task<bool> IsListeningAsync(EndPoint endPoint)
    {
        await using var connection = await Requests.TryAsync<Stream>(
            pod.Time, s_timeout, async deadline => await pod.Network.ConnectAsync(endPoint, deadline));
        return connection is not null;
    }

    private async Task StartHaproxyAsync()
    {
        var wanted = DesiredConfiguration;
        var predecessors = Observe().Haproxies;
        var adminSocket = $"{_folder}/{ProxyConfiguration.FrontSocket}";
        var inheritsListeners = State.Haproxy is { } running && predecessors.Contains(running);
        foreach (var (name, text) in wanted.FrontFiles)
            pod.Files.Write($"{_folder}/{name}", text);

        var command = $"haproxy -db -f {_folder}/{ProxyConfiguration.FrontFile}";
        if (inheritsListeners)
            command += $" -x {adminSocket}";
        if (predecessors is not [])
            command += $" -sf {string.Join(' ', predecessors)}";
        pod.Processes.SendToGate(command);

        var id = 0;
        try
        {
            await UntilAsync("HAProxy", "start", () =>
            {
                id = Observe().Haproxies.Except(predecessors).FirstOrDefault();
                return OwnsAdminSocketAsync(id, adminSocket);
            });
            Save(State with { Haproxy = id, Front = wanted.Front });
        }
        catch (IOException) when (inheritsListeners && Observe().Haproxies.All(predecessors.Contains))
        {
            RefusedFront = wanted.Front;
        }
    }

    /// <summary>
    /// Whether the HAProxy with this process id answers at the admin socket. The old HAProxy answers there until the
    /// new process has replaced it.
    /// </summary>
    private async Task<bool> OwnsAdminSocketAsync(int id, string socket)
    {
        var endPoint = new UnixDomainSocketEndPoint(socket);
        var info = await Requests.TryAsync<string>(
            pod.Time, s_timeout, async deadline => await pod.Network.ExchangeAsync(endPoint, "show info\n", deadline));
        return info?.Contains($"\nPid: {id}\n", StringComparison.Ordinal) is true;
    }

    private sealed record Mounted(string Version, ProxyAccess Access);
}
