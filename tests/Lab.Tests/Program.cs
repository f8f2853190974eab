using Lab.Tests.Rollout;
using Lab.Tests.Security;
using Lab.Tests.Twemproxy;
using Lab.Tests.Walk;

// Besides its tests, this assembly has programs: the runner starts the walk, and Pulumi starts the others.
if (args is ["walk", var seed, var minutes, var topology, var favorite])
    return await new RandomWalk(TimeSpan.FromMinutes(int.Parse(minutes)), favorite).RunAsync(int.Parse(seed), topology);
if (Environment.GetEnvironmentVariable(SecretProgramTests.Variable) is { } password)
    return await SecretProgramTests.RunProgramAsync(password);
if (Environment.GetEnvironmentVariable(ForeignServersTests.Variable) is { } words)
    return await ForeignServersTests.RunProgramAsync(words.Split(' '));
return await TransformedProgram.RunAsync();
