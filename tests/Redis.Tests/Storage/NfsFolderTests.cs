using Redis.Tests.Harness;
using RedisInfra.Contract.Pods;

namespace Redis.Tests.Storage;

/// <summary>The agent as the init container of a pod on NFS.</summary>
public sealed class NfsFolderTests
{
    [Theory]
    [InlineData("cache-0", "cache-0 other", "")]
    [InlineData("", "other", "")]
    [InlineData("other", "other", "nfs.example:/export/other")]
    public async Task Folder_OnAnExport_IsCreatedWithoutLeftovers_OrTheReasonIsTold(
        string folder, string entries, string failure)
    {
        await using var pod = new LocalPod();
        pod.MountAgent();
        await File.WriteAllTextAsync(Path.Combine(pod.Store, "other"), "kept");

        using var agent = pod.LaunchAgent($"{PodLayout.FolderCommand} {pod.Store} '{folder}' nfs.example:/export");
        await agent.WaitForExitAsync();

        Assert.Equal(failure == "" ? 0 : 1, agent.ExitCode);
        Assert.Matches(failure == "" ? "^$" : $"^RI2611 {failure}: User \\d+ ", pod.Log);
        var found = Directory.GetFileSystemEntries(pod.Store, "*", SearchOption.AllDirectories);
        Assert.Equal(entries.Split(' '), found.Select(Path.GetFileName).Order());
    }
}
