namespace Lab.Tests.Storage;

internal static class LostDisks
{
    /// <summary>Deletes a pod and the PVC with its data, and waits until another pod runs in its place.</summary>
    public static async Task LoseDiskAsync(this CliProject project, string name)
    {
        var oldUid = await project.UidAsync(name);
        await project.KubectlAsync("delete", $"pvc/data-{name}", $"pod/{name}", "--wait=false");
        await Poll.UntilAsync(
            async () => (await project.PodsAsync()).Any(pod => pod.Name == name && pod.Uid != oldUid), Poll.Healing,
            () => $"another {name}");
    }
}
