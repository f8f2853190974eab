using System.Text.RegularExpressions;
using k8s.Models;

namespace RedisInfra.Kubernetes.Readiness;

/// <summary>Reads why an image can't be pulled, in the words of containerd, CRI-O and the registries. Pure.</summary>
internal static partial class PullFailure
{
    /// <param name="events">The events about the pod, the latest first.</param>
    public static NotReadyReason Diagnose(
        V1Pod pod, V1ContainerStatus container, string image, List<Corev1Event> events)
    {
        // Between two attempts, an older kubelet only says "Back-off pulling image". The event keeps the cause.
        var failure = Latest($"Failed to pull image \"{image}\"");
        var answer = failure?.Message ?? container.State.Waiting.Message ?? "";
        var cause = KubeErrors.OneLine(Preamble().Replace(answer, "").Replace($"{image}: ", ""));

        // The container keeps its state during the next attempt, which may be a slow success.
        var isPullingAgain = Latest($"Pulling image \"{image}\"")?.LastSeen() > failure?.LastSeen();
        return new(ReasonKind.ImagePull, pod.Name(), $"image \"{image}\" can't be pulled: {cause}", container.Name)
        {
            IsImageRefused = Refusal().IsMatch(answer) && !Outage().IsMatch(answer) && !isPullingAgain,
        };

        Corev1Event? Latest(string words) =>
            events.Find(entry => entry.Message?.Contains(words, StringComparison.Ordinal) is true);
    }

    /// <summary>Each layer repeats the image's name, which would push the cause off the screen.</summary>
    [GeneratedRegex("""[\w -]+ (image|reference) "[^"]+": |rpc error: code = \w+ desc = |ErrImagePull: """)]
    private static partial Regex Preamble();

    [GeneratedRegex(
        @"code = NotFound|: not found|(manifest|name) unknown|(access|is|:) denied|unauthorized|\bforbidden"
        + "|authentication required|no basic auth credentials",
        RegexOptions.IgnoreCase)]
    private static partial Regex Refusal();

    /// <summary>One message can have the answers of several mirrors, and the one with the image may be down.</summary>
    [GeneratedRegex("too ?many ?requests|dial tcp|timeout|service unavailable|bad gateway", RegexOptions.IgnoreCase)]
    private static partial Regex Outage();
}
