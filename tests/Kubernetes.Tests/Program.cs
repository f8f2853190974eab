using Kubernetes.Tests.Changes;
using Kubernetes.Tests.Walk;

// Besides its tests, this assembly has two programs: the runner starts the walk, and Pulumi starts the other.
if (args is ["walk", var seed, var minutes, var topology, var favorite])
    return await new RandomWalk(TimeSpan.FromMinutes(int.Parse(minutes)), favorite).RunAsync(int.Parse(seed), topology);
return await TransformedProgram.RunAsync();
