using RedisInfra.Model.Health.Observed;
using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>
/// The Kubernetes objects and the Pulumi state of one deployment. A subclass has the steps of its topology's <c>up</c>
/// in the order of the resources' dependencies, and the manual repairs that the documentation describes.
/// </summary>
internal abstract class Deployment
{
    public const string Name = "store";

    private readonly FolderCheck _folderCheck;

    protected Deployment(LifecycleWorld world, string @namespace)
    {
        World = world;
        Namespace = @namespace;
        _folderCheck = new(this);
    }

    public LifecycleWorld World { get; }

    public string Namespace { get; }

    public string Domain => $"{Name}.{Namespace}";

    /// <summary>The numbers of members that can be declared, in ascending order.</summary>
    public abstract IReadOnlyList<int> Sizes { get; }

    /// <summary>The members of the largest size.</summary>
    public abstract IReadOnlyList<MemberPod> Members { get; }

    /// <summary>The number of requests of a long <c>up</c>.</summary>
    public abstract int LongestUp { get; }

    public virtual DeclaredServers Servers { get; } = new() { Persists = true };

    /// <summary>Whether keys are on their way to other servers, so that more requests of clients pay off.</summary>
    public virtual bool IsSwitching => false;

    public virtual IEnumerable<ManagedPod> Pods => Members;

    /// <summary>The size in the state of the Drain; null if the state has no Drain.</summary>
    public int? DrainSize { get; protected set; }

    /// <summary>The server that gets a client's request for a key; null if the request fails.</summary>
    public abstract MemberPod? Route(string key);

    public abstract Task UpAsync(UpRun run, int size);

    /// <summary>What <c>status</c> observes of the topology; null for a single server.</summary>
    public virtual Task<ObservedTopology?> ObserveAsync(int size) => Task.FromResult<ObservedTopology?>(null);

    /// <summary>Does what the findings of a failed <c>up</c>, or the logs of unready pods, advise.</summary>
    /// <param name="finding">Null if pods didn't become ready.</param>
    /// <returns>The size to declare next; null if the finding has no advice that leads anywhere.</returns>
    public virtual int? FollowAdvice(Diagnostic? finding, int size) => finding is null ? size : null;

    /// <summary>Whether the person may choose to adopt old or foreign files instead of discarding them.</summary>
    public virtual bool MayAdopt(Diagnostic refusal) => true;

    public virtual void Tick()
    {
        foreach (var pod in Pods)
            pod.RunKubelet();
    }

    /// <summary>Deletes all but the folders.</summary>
    public virtual async Task DestroyAsync()
    {
        foreach (var pod in Pods)
            pod.SetDeclared(false);
        while (!Pods.All(pod => pod.IsAbsent))
            await World.PassAsync(100, 300);
        _folderCheck.DeleteAssignment();
        DrainSize = null;
    }

    protected Task CheckFoldersAsync(UpRun run, int size) => _folderCheck.RunAsync(run, [.. Members.Take(size)]);

    /// <summary>Scales the StatefulSet, and waits for its pods.</summary>
    protected async Task ScaleAsync(UpRun run, int size)
    {
        await run.StepAsync();
        foreach (var member in Members)
            member.SetDeclared(member.Ordinal < size);
        await run.StepAsync();
        await run.UntilAsync("the pods", () => Members.All(pod => pod.IsDeclared ? pod.IsReady : pod.IsAbsent));
    }
}
