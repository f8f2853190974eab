using System.Globalization;
using System.Net;
using RedisInfra.Agent;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Servers;

// Tests run pods as processes: each has a folder that its paths are in, and an address of loopback.
var root = Environment.GetEnvironmentVariable("POD_ROOT") ?? "";
var address = Environment.GetEnvironmentVariable("POD_ADDRESS") is { } text ? IPAddress.Parse(text) : null;

switch (args)
{
    case [PodLayout.FolderCommand, var mount, var folder, var place]:
        return NfsFolder.Create(mount, folder, place);
    case [PodLayout.ServerCommand or PodLayout.TrialCommand]:
        TimeSpan? hangTimeout = Environment.GetEnvironmentVariable(PodLayout.HangTimeout) is { } seconds
            ? TimeSpan.FromSeconds(int.Parse(seconds, CultureInfo.InvariantCulture)) : null;
        var pod = new Pod(root, isTrial: args[0] == PodLayout.TrialCommand);
        var supervisor = new Supervisor(pod, new ServerPlanner(hangTimeout));
        Log.Write("begin", $"this is build {Upgrade.Build} of the agent");
        // None of them ends. If one fails, the kubelet starts the agent again, and the server doesn't notice.
        await await Task.WhenAny(
            new Calls(pod, supervisor).ListenAsync(address), new Probes(supervisor).ListenAsync(address),
            supervisor.RunAsync(), Upgrade.WatchAsync(pod, supervisor));
        return 1;
    default:
        await Console.Error.WriteLineAsync("This program only runs in the pods of RedisInfra: see docs/agent.md.");
        return 2;
}
