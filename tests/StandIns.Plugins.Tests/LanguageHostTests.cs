using System.Diagnostics;
using Google.Protobuf.WellKnownTypes;
using Pulumi.Rpc;
using RedisInfra.StandIns.Plugins.Dotnet;

namespace StandIns.Plugins.Tests;

public sealed class LanguageHostTests : IDisposable
{
    private static readonly TimeSpan s_deadline = TimeSpan.FromSeconds(60);
    private readonly string _folder = Directory.CreateTempSubdirectory("language-host").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Run_FolderWithoutAProject_SaysHowToRunStackFiles()
    {
        var reply = await RunAsync(Call(null));

        Assert.StartsWith($"{_folder} has no project file", reply.Error);
        Assert.Contains("runtime: { name: dotnet, options: { binary: redisinfra-stacks } }", reply.Error);
    }

    [Theory]
    [InlineData("missing.dll")]
    [InlineData("bin/missing")]
    [InlineData("not-on-the-path")]
    public async Task Run_BinaryThatIsMissing_NamesIt(string binary) =>
        Assert.Matches($"{binary} can't be started: ", (await RunAsync(Call(binary))).Error);

    [Theory]
    [InlineData("true", "")]
    [InlineData("false", "Program exited with non-zero exit code: 1")]
    public async Task Run_BinaryOnThePath_EndsAsItDoes(string binary, string error) =>
        Assert.Equal(error, (await RunAsync(Call(binary))).Error);

    [Fact]
    public async Task Run_ProgramThatHasShownItsError_AddsNone()
    {
        var reply = await RunAsync(Call(Script("exit 32")));

        Assert.Equal((true, ""), (reply.IsShown, reply.Error));
    }

    [Fact]
    public async Task Plugin_WhoseEngineHasEnded_EndsWithItsProgram()
    {
        using var deadline = new CancellationTokenSource(s_deadline);
        using var plugin = Process.Start(
            new ProcessStartInfo("dotnet", [typeof(LanguageHost).Assembly.Location, "dotnet", "127.0.0.1:1"])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
            })!;
        var port = await plugin.StandardOutput.ReadLineAsync(deadline.Token);
        var run = new RpcClient($"127.0.0.1:{port}", "LanguageRuntime").CallAsync<RunReply>(
            "Run", Call(Script("echo \"$PULUMI_ENGINE $PULUMI_CONFIG\"; exec sleep 100")));
        Assert.Equal("127.0.0.1:1 {\"p:k\":\"v\"}", await plugin.StandardOutput.ReadLineAsync(deadline.Token));

        plugin.StandardInput.Close();

        // The program has the same standard output, so it ends only when both have.
        await plugin.StandardOutput.ReadToEndAsync(deadline.Token);
        await Assert.ThrowsAsync<RpcException>(() => run);
    }

    private static Task<RunReply> RunAsync(RunCall call) =>
        new LanguageHost("127.0.0.1:1").RunAsync(call, CancellationToken.None).WaitAsync(s_deadline);

    private RunCall Call(string? binary) => new()
    {
        WorkingFolder = _folder,
        Config = { ["p:k"] = "v" },
        Program = new()
        {
            Folder = _folder,
            Entry = ".",
            Options = binary is null ? null : new() { Fields = { ["binary"] = Value.ForString(binary) } },
        },
    };

    /// <summary>Made by another process: a file that this one has open for writing can't be run after a fork.</summary>
    private string Script(string body)
    {
        using var writer = Process.Start(
            "sh", ["-c", "printf '#!/bin/sh\\n%s\\n' \"$1\" >\"$0\" && chmod +x \"$0\"", $"{_folder}/program", body]);
        writer.WaitForExit();
        return "program";
    }
}
