using RedisInfra.Model.Agents;

namespace RedisInfra.Agent;

/// <summary>Replaces the agent in its process when the pod mounts another one. No container restarts.</summary>
internal static class Upgrade
{
    private static readonly TimeSpan s_lookAgain = TimeSpan.FromSeconds(2);

    /// <summary>The compiler derives it from the content of the program.</summary>
    public static string Build { get; } = $"{typeof(Upgrade).Module.ModuleVersionId:N}";

    public static async Task WatchAsync(Supervisor supervisor)
    {
        var folder = Pod.PathOf(PodLayout.AgentFolder);
        while (true)
        {
            await Task.Delay(s_lookAgain);
            if (Read($"{folder}/{PodLayout.AgentBuild}") is not { } build || build == Build)
                continue;
            await supervisor.ChangeAsync<bool>(() =>
            {
                Log.Write("upgrade", $"the pod mounts build {build} of the agent");
                Linux.Become(
                    Environment.ProcessPath!,
                    [$"{folder}/{PodLayout.AgentProgram}", .. Environment.GetCommandLineArgs()[1..]]);
                return Task.FromResult(true);
            });
        }
    }

    private static string? Read(string file)
    {
        try
        {
            return File.ReadAllText(file);
        }
        catch (IOException)
        {
            return null; // The kubelet is just replacing it.
        }
    }
}
