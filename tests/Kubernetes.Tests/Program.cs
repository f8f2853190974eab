using Kubernetes.Tests.Changes;
using Kubernetes.Tests.Security;
using Kubernetes.Tests.Walk;

// Besides its tests, this assembly has programs: the runner starts the walk, and Pulumi starts the others.
if (args is ["walk", var seed, var minutes, var topology, var favorite])
    return await new RandomWalk(TimeSpan.FromMinutes(int.Parse(minutes)), favorite).RunAsync(int.Parse(seed), topology);
if (Environment.GetEnvironmentVariable(SecretProgramTests.Variable) is { } password)
    return await SecretProgramTests.RunProgramAsync(password);
return await TransformedProgram.RunAsync();
