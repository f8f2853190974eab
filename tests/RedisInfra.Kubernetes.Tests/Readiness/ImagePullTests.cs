using k8s.Models;
using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Kubernetes.Tests.Readiness;

/// <summary>Which failed pulls end a wait early. The messages come from containerd, CRI-O and registries.</summary>
public sealed class ImagePullTests
{
    private const string Image = "registry.example/redis:8.8.33";
    private const string BackOff = $"Back-off pulling image \"{Image}\"";
    private const string Containerd =
        $"failed to pull and unpack image \"{Image}\": failed to resolve reference \"{Image}\": ";
    private const string CriO = $"initializing source docker://{Image}: ";
    private const string Manifest = "reading manifest 8.8.33 in registry.example/redis: ";
    private const string NotFound = $"rpc error: code = NotFound desc = {Containerd}{Image}: not found";

    private readonly GraceClock _clock = new(new ReadinessOptions());

    [Theory]
    [InlineData(NotFound)]
    [InlineData($"{Containerd}{Image}: not found")]
    [InlineData($"{Containerd}pull access denied, repository does not exist or may require authorization: "
        + "server message: insufficient_scope: authorization failed")]
    [InlineData($"{Containerd}failed to authorize: failed to fetch anonymous token: unexpected status: 403 Forbidden")]
    [InlineData($"{Containerd}unexpected status from HEAD request to https://registry.example/v2: 401 UNAUTHORIZED")]
    [InlineData($"{Containerd}pulling from host registry.example failed with status code [manifests 8]: 403 Forbidden")]
    [InlineData($"{CriO}{Manifest}manifest unknown")]
    [InlineData($"{CriO}{Manifest}name unknown: Repository \"redis\" not found")]
    [InlineData($"{CriO}{Manifest}requested access to the resource is denied")]
    [InlineData($"{CriO}{Manifest}unauthorized: access to the requested resource is not authorized")]
    [InlineData($"{CriO}{Manifest}authentication required")]
    [InlineData($"{CriO}{Manifest}denied: Permission \"artifactregistry.repositories.downloadArtifacts\" denied")]
    [InlineData($"{CriO}Requesting bearer token: invalid status code from registry 403 (Forbidden)")]
    [InlineData("Head \"https://registry.example/v2/redis/manifests/8.8.33\": no basic auth credentials")]
    public void Update_RegistryRefusesTheImage_IsOverAfterAMinute(string answer)
    {
        Assert.False(IsOver(0, Waiting("ErrImagePull", answer), Failed(answer)));
        Assert.False(IsOver(59, Waiting("ImagePullBackOff", BackOff), Failed(answer)));
        Assert.True(IsOver(60, Waiting("ImagePullBackOff", BackOff), Failed(answer)));
    }

    [Theory]
    [InlineData($"{Containerd}429 Too Many Requests - Server message: toomanyrequests: You have reached your "
        + "unauthenticated pull rate limit")]
    [InlineData($"{Containerd}failed to authorize: failed to fetch anonymous token: dial tcp 10.0.0.1: i/o timeout")]
    [InlineData($"{Containerd}failed to authorize: unexpected status: 500 Internal Server Error")]
    [InlineData($"{Containerd}failed to do request: dial tcp: lookup registry.example: no such host")]
    [InlineData($"{CriO}(Mirrors also failed: [mirror.example: manifest unknown]): {Manifest}toomanyrequests")]
    [InlineData("failed to extract layer sha256:403401: mkdir /var/lib/containerd: permission denied")]
    [InlineData("rpc error: code = Canceled desc = context canceled")]
    [InlineData("pull QPS exceeded")]
    public void Update_PullMaySucceedLater_KeepsWaiting(string answer)
    {
        IsOver(0, Waiting("ErrImagePull", answer), Failed(answer));

        Assert.False(IsOver(599, Waiting("ImagePullBackOff", $"{BackOff}: ErrImagePull: {answer}"), Failed(answer)));
    }

    [Theory]
    [InlineData("ImagePullBackOff", $"{BackOff}: ErrImagePull: {NotFound}")]
    [InlineData("ErrImagePull", NotFound)]
    public void Update_WithoutEvents_IsOverWhenThePodNamesTheCauseAgain(string reason, string message)
    {
        IsOver(0, Waiting("ErrImagePull", NotFound));
        IsOver(15, Waiting("ImagePullBackOff", BackOff));

        Assert.True(IsOver(60, Waiting(reason, message)));
    }

    [Fact]
    public void Update_SlowPullFollowsARefusal_KeepsWaiting()
    {
        var pod = Waiting("ErrImagePull", NotFound);
        IsOver(0, pod, Failed(NotFound));

        Assert.False(IsOver(599, pod, Failed(NotFound), Event("Pulling", $"Pulling image \"{Image}\"", second: 15)));
    }

    [Fact]
    public void Diagnose_AnotherImageHasFailedLater_GivesTheOwnCauseWithoutRepeatingTheName()
    {
        var other = Event("Failed", "Failed to pull image \"other:1\": pull QPS exceeded", second: 5);

        var reasons = PodDiagnosis.Diagnose(Waiting("ImagePullBackOff", BackOff), [Failed(NotFound), other]);

        Assert.Equal($"image \"{Image}\" can't be pulled: not found", Assert.Single(reasons).Message);
    }

    [Fact]
    public void Update_KubeletAlternatesItsStates_LeavesTheCauseOnTheScreen()
    {
        List<string> lines = [];
        var progress = new ProgressReport(lines.Add);

        foreach (var pod in new[] { Waiting("ErrImagePull", NotFound), Waiting("ImagePullBackOff", BackOff) })
        {
            var reasons = PodDiagnosis.Diagnose(pod, [Failed(NotFound)]);
            progress.Update(ReadinessState.Waiting(PodDiagnosis.Describe(pod), reasons), TimeSpan.Zero);
        }

        Assert.Equal($"q-0: image \"{Image}\" can't be pulled: not found", lines[^1]);
    }

    private bool IsOver(int second, V1Pod pod, params Corev1Event[] events) =>
        _clock.Update(PodDiagnosis.Diagnose(pod, events), TimeSpan.FromSeconds(second)).Expired.Count > 0;

    private static V1Pod Waiting(string reason, string message)
    {
        var state = new V1ContainerState { Waiting = new() { Reason = reason, Message = message } };
        return new()
        {
            Metadata = new() { Name = "q-0" },
            Spec = new() { Containers = [new() { Name = "redis", Image = Image }] },
            Status = new() { ContainerStatuses = [new() { Name = "redis", State = state }] },
        };
    }

    private static Corev1Event Failed(string answer) =>
        Event("Failed", $"Failed to pull image \"{Image}\": {answer}", second: 0);

    private static Corev1Event Event(string reason, string message, int second) => new()
    {
        Reason = reason,
        Message = message,
        LastTimestamp = DateTime.UnixEpoch.AddSeconds(second),
        InvolvedObject = new() { Kind = "Pod", Name = "q-0" },
    };
}
