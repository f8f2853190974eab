using RedisInfra.Kubernetes.Readiness;

namespace RedisInfra.Kubernetes.Tests.Readiness;

public sealed class GraceClockTests
{
    private static readonly NotReadyReason s_crash = new(ReasonKind.CrashLoop, "a-0", "crash");
    private static readonly NotReadyReason s_quota = new(ReasonKind.Refused, "a", "exceeded quota: q");
    private static readonly NotReadyReason s_noAccount = new(
        ReasonKind.Refused, "a", "error looking up service account");
    private static readonly NotReadyReason s_probe = new(ReasonKind.Probe, "a-0", "probe");
    private readonly GraceClock _clock = new(new ReadinessOptions());

    [Fact]
    public void Update_ReasonThatStays_IsOverAfterItsGrace()
    {
        Assert.Equal((0, 60.0), At(0, s_crash));
        Assert.Equal((0, 60.0), At(59, s_crash with { Message = "other words for it" }));
        Assert.Equal((1, null), At(60, s_crash));
    }

    [Fact]
    public void Update_ReasonThatGoes_StartsAnew()
    {
        At(0, s_crash);
        Assert.Equal((0, null), At(30));
        Assert.Equal((0, 91.0), At(31, s_crash));
    }

    [Fact]
    public void Update_MorePodsThanEverAreReady_StartsAnew()
    {
        At(0, s_crash);
        Assert.True(_clock.NoteProgress(20));
        Assert.Equal((0, 110.0), At(50, s_crash));

        Assert.False(_clock.NoteProgress(19));
        Assert.False(_clock.NoteProgress(20));
        Assert.Equal((1, null), At(110, s_crash));
    }

    [Fact]
    public void Update_SeveralReasons_TheShortestGraceIsNext()
    {
        Assert.Equal((0, 5.0), At(0, s_crash, s_quota, s_probe));
        Assert.Equal((1, 60.0), At(5, s_crash, s_quota, s_probe));
    }

    [Fact]
    public void Update_RefusalThatPasses_HasTheLongGrace() => Assert.Equal((0, 60.0), At(0, s_noAccount));

    [Theory]
    [InlineData(ReasonKind.Probe)]
    [InlineData(ReasonKind.Unschedulable)]
    [InlineData(ReasonKind.Pvc)]
    [InlineData(ReasonKind.Volume)]
    [InlineData(ReasonKind.ImagePull)]
    public void Update_WhatKubernetesRetries_LastsUntilTheTimeout(ReasonKind kind) =>
        Assert.Equal((0, null), At(9999, new NotReadyReason(kind, "a-0", "not yet")));

    [Fact]
    public void Update_FailedForGood_IsOverAtOnce() =>
        Assert.Equal((1, null), At(0, new NotReadyReason(ReasonKind.Failed, "job", "failed")));

    private (int Over, double? NextDue) At(double seconds, params NotReadyReason[] reasons)
    {
        var (over, next) = _clock.Update(reasons, TimeSpan.FromSeconds(seconds));
        return (over.Count, next?.TotalSeconds);
    }
}
