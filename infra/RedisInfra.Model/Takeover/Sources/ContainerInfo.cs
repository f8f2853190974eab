namespace RedisInfra.Model.Takeover.Sources;

/// <summary>What a takeover needs to know of a container in order to stop it.</summary>
/// <param name="Ports">The declared ports. They have no target.</param>
/// <param name="MountPaths">The folders at which volumes are mounted. Their files outlive the container.</param>
public sealed record ContainerInfo(string Image, IReadOnlyList<ServicePort> Ports, IReadOnlyList<string> MountPaths)
{
    public bool IsOnVolume(string folder) =>
        MountPaths.Any(path => $"{folder}/".StartsWith($"{path.TrimEnd('/')}/", StringComparison.Ordinal));
}
