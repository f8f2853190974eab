using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Tidy.Tests;

/// <summary>Code waits for a condition with the type <c>Wait</c>, which needs a deadline and a description.</summary>
public class WaitingTests
{
    /// <summary>The files that may call Task.Delay, without "infra/RedisInfra." and ".cs".</summary>
    private static readonly string[] s_mayDelay =
    [
        "Redis/Waiting/Wait",

        // A fixed time passes, because there is no condition that could be checked.
        "Redis/Copying/DurabilityWait", "Admin/Cluster/Migration/ForeignMoveCheck", "Admin/Takeover/OldServers",
        "Admin/Takeover/SourceSurveyor", "Admin/Takeover/ClientDisconnector", "Agent/Sentinel/SetMemberSupervisor",
        "Admin/Takeover/RemainingClients", "Provider/Takeover/KubernetesSite", "Redis/Resp/StreamedWord",
        "Admin/Top/LoadMeter", "Agent/Servers/LocalServer", "Admin/Takeover/TakeoverRollback",

        // Throttling.
        "Admin/Cluster/Migration/MoveContext", "Agent/Twemproxy/MasterSwitches",

        // A pause between retries, whose number is limited.
        "Admin/Cluster/Migration/Rebalancer", "Kubernetes/Api/KubeClient.Watch", "Kubernetes/Api/RetryPolicy",

        // The beat of a loop that runs as long as other work does.
        "Admin/Cluster/Migration/StallGuard", "Admin/Takeover/InstallationCopy", "Agent/Cluster/ClusterLinks",
        "Kubernetes/Backups/BackupJob", "Provider/EngineWatcher",
        "Agent/Cluster/ServiceIpWatcher", "Cli/Status/StatusWatcher", "Agent/Servers/StuckClientCloser",

        // A task races against a timer.
        "Admin/Takeover/TakeoverSwitch", "Agent/Sentinel/SetPeer", "Cli.Common/Child",
    ];

    private static IEnumerable<string> Listed => s_mayDelay.Select(name => $"infra/RedisInfra.{name}.cs");

    private static IEnumerable<string> Delaying => SourceTree.CSharp
        .Where(file => file.Path.StartsWith("infra/RedisInfra.", StringComparison.Ordinal) && CallsDelay(file))
        .Select(file => file.Path);

    [Fact]
    public void Source_OutsideTheList_DoesNotCallTaskDelay() =>
        Findings.None(Delaying.Except(Listed).Select(path => $"{path} calls Task.Delay: use Wait"));

    [Fact]
    public void List_Always_OnlyHasFilesThatCallTaskDelay() =>
        Findings.None(Listed.Except(Delaying).Select(path => $"{path} doesn't call Task.Delay: remove it here"));

    private static bool CallsDelay(SourceFile file) => file.Syntax.DescendantNodes()
        .OfType<MemberAccessExpressionSyntax>()
        .Any(access => access.Name.Identifier.Text == "Delay" && access.Expression.ToString() == "Task");
}
