using System.CommandLine;
using System.Text.RegularExpressions;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Runner.Sdk;

/// <summary>
/// Tells the launcher which SDK to build with. It gets the official Pulumi, and only chooses the stand-ins if a source
/// is unreachable or lacks a part: docs/adr/0001-one-engine.md.
/// </summary>
/// <param name="dotnet">The executable that restores the packages.</param>
internal sealed partial class SdkChooser(ToolInstaller installer, Tool pulumi, string dotnet, Action<string> report)
{
    /// <summary>The time for a first answer of NuGet's sources. NuGet itself would wait for minutes.</summary>
    public TimeSpan AnswerLimit { get; init; } = TimeSpan.FromSeconds(15);

    public static Command CreateCommand()
    {
        var command = new Command("choose-sdk") { Hidden = true };
        command.SetAction(async (_, cancellationToken) =>
        {
            Action<string> report = Console.Error.WriteLine;
            var chooser = new SdkChooser(ToolInstaller.Create(report), PulumiInstall.Whole, DotNet.Program, report);
            Console.WriteLine(await chooser.ChooseAsync(cancellationToken));
            return ExitCodes.Done;
        });
        return command;
    }

    /// <returns>"official" or "stand-ins".</returns>
    /// <exception cref="DiagnosticException">RI6011 or RI6063: any other failure, such as a wrong checksum.</exception>
    public async Task<string> ChooseAsync(CancellationToken cancellationToken)
    {
        var obstacle = await TryInstallAsync(cancellationToken) ?? await TryRestoreAsync(cancellationToken);
        if (obstacle is null)
            return "official";

        report($"redisinfra: using the stand-ins for Pulumi, which only deploy to a local cluster, because {obstacle}");
        return "stand-ins";
    }

    /// <returns>Why the release is unavailable; null if Pulumi is installed.</returns>
    private async Task<string?> TryInstallAsync(CancellationToken cancellationToken)
    {
        try
        {
            await installer.FindAsync(pulumi, cancellationToken);
            return null;
        }
        catch (UnreachableException)
        {
            return $"Pulumi {pulumi.Version} can't be downloaded";
        }
    }

    /// <returns>Why the packages are unavailable; null if they are restored.</returns>
    private async Task<string?> TryRestoreAsync(CancellationToken cancellationToken)
    {
        // By default, NuGet tries a source that refuses connections six times.
        string[] variables = ["DOTNET_CLI_UI_LANGUAGE=en", "NUGET_ENHANCED_MAX_NETWORK_TRY_COUNT=2"];
        var project = Path.Combine(Repository.Root, ".ci", "dependencies");
        string[] restore = [.. variables, dotnet, "restore", project, "-p:PulumiSdk=official", "--verbosity", "normal"];
        using var silence = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var errors = new List<string>();
        try
        {
            if (await Child.RunAsync("env", restore, Read, silence.Token) == 0)
                return null;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return "NuGet's sources don't answer";
        }

        if (errors.Count > 0 && errors.All(UnavailablePackage().IsMatch))
            return "NuGet's sources are unreachable, or lack Pulumi's packages";

        var output = string.Join('\n', errors.Distinct());
        throw new DiagnosticException(
            LabErrors.PulumiSdk.At("redisinfra", $"Pulumi's packages can't be restored:\n{output}\n", cause: ""));

        void Read(string line)
        {
            if (line.Contains("Restoring packages for", StringComparison.Ordinal))
                silence.CancelAfter(AnswerLimit);
            else if (Answer().IsMatch(line))
                silence.CancelAfter(Timeout.InfiniteTimeSpan); // The packages are large, and a link may be slow.
            else if (line.Contains(": error ", StringComparison.Ordinal))
                errors.Add(line.Trim());
        }
    }

    [GeneratedRegex(@"^\s*(OK|Installed) ")]
    private static partial Regex Answer();

    /// <summary>NuGet's codes for a package or a version that no source has, and for a source that fails.</summary>
    [GeneratedRegex("error NU(110[123]|1301|1603):")]
    private static partial Regex UnavailablePackage();
}
