using System.IO.Compression;
using System.Runtime.InteropServices;
using RedisInfra.Cli.Common;
using RedisInfra.Provider.Pods;

namespace Redis.Tests.Backups;

/// <summary>
/// The assemblies of the agent that the provider carries, compiled ahead of time (ReadyToRun). The tests of backups
/// start hundreds of Jobs, and a Job with few keys spends half of its time in the JIT compiler. Pods can't get these
/// files, because they don't fit into a Secret.
/// </summary>
public sealed class PrecompiledAgent : IAsyncLifetime
{
    private static readonly Lazy<Task> s_compilation = new(CompileAsync);

    private static string Cache => Path.Combine(AppContext.BaseDirectory, "precompiled-agent");

    private static string Compiled => Path.Combine(Cache, $"{AgentProgram.Digest}-{Environment.Version}");

    /// <summary>The compiler that ./redisinfra has restored for its own build, if a package source has it.</summary>
    private static string Compiler => Path.Combine(
        Environment.GetEnvironmentVariable("NUGET_PACKAGES")
            ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages"),
        $"microsoft.netcore.app.crossgen2.{RuntimeInformation.RuntimeIdentifier}", $"{Environment.Version}", "tools",
        "crossgen2");

    public async Task InitializeAsync() => await s_compilation.Value;

    public Task DisposeAsync() => Task.CompletedTask;

    /// <summary>
    /// Links the assemblies into the folder of the agent's loader, where the runtime prefers them to the compressed
    /// ones. If nothing was compiled, the agent runs as it does in a pod.
    /// </summary>
    public static void LinkInto(string folder)
    {
        foreach (var assembly in Directory.Exists(Compiled) ? Directory.GetFiles(Compiled) : [])
            File.CreateSymbolicLink(Path.Combine(folder, Path.GetFileName(assembly)), assembly);
    }

    private static async Task CompileAsync()
    {
        if (Directory.Exists(Compiled) || !File.Exists(Compiler))
            return;

        if (Directory.Exists(Cache))
            Directory.Delete(Cache, recursive: true);
        var input = Directory.CreateDirectory(Path.Combine(Cache, "input")).FullName;
        var unfinished = Directory.CreateDirectory(Path.Combine(Cache, "unfinished")).FullName;
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(10));
        foreach (var assembly in Decompress(input))
        {
            // As in infra/ShortLived.props, the framework's generic code for our types is compiled, too.
            string[] arguments =
            [
                assembly, "--out", Path.Combine(unfinished, Path.GetFileName(assembly)), "--optimize",
                "--opt-cross-module:*", "--opt-async-methods", "--non-local-generics-module:*",
                "--reference", RuntimeEnvironment.GetRuntimeDirectory(), "--reference", $"{input}/*.dll",
            ];
            List<string> output = [];
            var exitCode = await Child.RunAsync(Compiler, arguments, output.Add, deadline.Token);
            Assert.True(exitCode == 0, string.Join('\n', output));
        }

        Directory.Move(unfinished, Compiled);
    }

    /// <returns>The paths of the assemblies.</returns>
    private static string[] Decompress(string folder)
    {
        foreach (var (name, content) in AgentProgram.Files.Where(file => Path.GetExtension(file.Key) == ".br"))
        {
            using var source = new BrotliStream(new MemoryStream(content), CompressionMode.Decompress);
            using var target = File.Create(Path.Combine(folder, Path.GetFileNameWithoutExtension(name)));
            source.CopyTo(target);
        }

        return Directory.GetFiles(folder);
    }
}
