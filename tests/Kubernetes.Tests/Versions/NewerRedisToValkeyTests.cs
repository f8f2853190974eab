using RedisInfra.Components;
using static Kubernetes.Tests.Harness.SmallDeployment;

namespace Kubernetes.Tests.Versions;

/// <summary>The steps of docs/how-to/valkey.md for a Redis whose files Valkey can't read.</summary>
public sealed class NewerRedisToValkeyTests : BackupLab
{
    private const string Valkey = "engine: valkey";

    [LabFact]
    public async Task Restore_BackupOfRedis_MovesTheKeysToValkey()
    {
        await Project.CreateClaimAsync("backups");
        var server = $"topology: standalone, {Small}, {Claims}, {ToClaim}, {Never} }}";
        Project.WriteDeployments($"orders: {{ {server} }}");
        (await Project.UpAsync()).Succeeded();
        await Project.WriteTypedKeysAsync("orders-0");
        (await Project.RunAsync("backup", "run")).Succeeded();
        Project.WriteDeployments($$"""
            orders: { {{server}} }
            moved: { {{server}}, {{Valkey}},
              restore: { from: { claim: { name: backups, folder: orders } }, backup: latest,
                serverImage: "{{Images.Redis}}" } }
            """);
        (await Project.UpAsync()).Succeeded();
        await Project.HasTypedKeysAsync("moved-0");
        (await Project.RunAsync("backup", "run", "moved")).Succeeded();
        (await Project.RunAsync("backup", "verify", "moved")).Succeeded();
    }
}
