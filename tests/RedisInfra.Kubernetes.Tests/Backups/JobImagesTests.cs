using System.Text.Json.Nodes;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Kubernetes.Tests.Backups;

public sealed class JobImagesTests
{
    private const string Spec = """
        { "template": { "spec": {
          "containers": [{ "name": "agent", "image": "runtime:10", "env": [{ "name": "BACKUP_SETTINGS" }] }] } } }
        """;

    [Theory]
    [InlineData("rclone", false, "Set backups.image ")]
    [InlineData("rclone", true, "Set restore.image ")]
    [InlineData("server", false, "Set image to ")]
    [InlineData("server", true, "restore.serverImage")]
    [InlineData("agent", true, "Set agent.image ")]
    public void FindUnavailable_ImageCannotBePulled_NamesItsSetting(string container, bool isRestore, string expected)
    {
        var settings = new BackupSettings("shop/orders", BackupTopology.Standalone, [], "redis:8", "/target", new(1))
        {
            Restore = isRestore ? new() : null,
        };
        var job = new BackupJob("shop", "orders-restore", JsonNode.Parse(Spec)!).With(settings);
        NotReadyReason reason = new(ReasonKind.ImagePull, "pod", "image \"mirror/a:1\" can't be pulled", container);

        Assert.Contains(expected, Assert.Single(JobImages.FindUnavailable(job, [reason])).Remedy);
    }
}
