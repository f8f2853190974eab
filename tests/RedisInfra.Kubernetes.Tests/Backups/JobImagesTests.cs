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
          "initContainers": [{ "name": "rclone", "image": "rclone:1" }, { "name": "server", "image": "redis:8" }],
          "containers": [{ "name": "agent", "image": "runtime:10", "env": [{ "name": "BACKUP_SETTINGS" }] }] } } }
        """;

    [Theory]
    [InlineData("rclone:1", false, "Set backups.image ")]
    [InlineData("rclone:1", true, "Set restore.image ")]
    [InlineData("redis:8", false, "Set image to ")]
    [InlineData("redis:8", true, "restore.serverImage")]
    [InlineData("runtime:10", true, "Set agent.image ")]
    public void FindUnavailable_ImageCannotBePulled_NamesItsSetting(string image, bool isRestore, string expected)
    {
        var settings = new BackupSettings("shop/orders", BackupTopology.Standalone, [], "redis:8", "/target", new(1))
        {
            Restore = isRestore ? new() : null,
        };
        var job = new BackupJob("shop", "orders-restore", JsonNode.Parse(Spec)!).With(settings);
        NotReadyReason reason = new(ReasonKind.ImagePull, "pod", $"image \"{image}\" can't be pulled: no such host");

        Assert.Contains(expected, Assert.Single(JobImages.FindUnavailable(job, [reason])).Remedy);
    }
}
