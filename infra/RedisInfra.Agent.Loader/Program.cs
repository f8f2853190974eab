using System.Globalization;
using System.Reflection;
using System.Runtime.Loader;
using RedisInfra.Agent.Loader;

switch (args)
{
    // The build calls these two commands. All others are the agent's.
    case ["--compress", var assembly]:
        CompressedAssemblies.Compress(assembly);
        return 0;
    case ["--check-size", var maxBytes, .. var files]:
        return CheckSize(long.Parse(maxBytes, CultureInfo.InvariantCulture), files);
    default:
        AssemblyLoadContext.Default.Resolving += CompressedAssemblies.Load;
        var main = Assembly.Load("RedisInfra.Agent").EntryPoint!.CreateDelegate<Func<string[], int>>();
        return main(args);
}

static int CheckSize(long maxBytes, string[] files)
{
    long bytes = 0;
    foreach (var file in files)
        bytes += new FileInfo(file).Length;
    if (bytes <= maxBytes)
        return 0;

    Console.Error.WriteLine(
        $"error: The compressed agent has {bytes} bytes, and the limit is {maxBytes}, because it must fit into a "
        + "Secret. Move code that the agent doesn't run out of the projects that it references.");
    return 1;
}
