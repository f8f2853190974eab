using RedisInfra.Agent.Tests.Harness;
using RedisInfra.Contract.Pods;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>A pod that only exists while a workload declares it. Each successor has another UID.</summary>
internal abstract class ManagedPod : SimulatedPod
{
    private int _generation;

    protected ManagedPod(Deployment deployment, string name, ServerKind kind)
        : base(deployment.World, $"{name}.{deployment.Domain}", kind)
    {
        Deployment = deployment;
        Name = name;
        Schedule(long.MaxValue);
    }

    public string Name { get; }

    public bool IsDeclared { get; private set; }

    protected Deployment Deployment { get; }

    protected LifecycleWorld World => Deployment.World;

    /// <summary>The workload is scaled, so that it has this pod or not.</summary>
    public void SetDeclared(bool isDeclared)
    {
        if (isDeclared == IsDeclared)
            return;

        IsDeclared = isDeclared;
        if (IsAbsent)
            ScheduleSuccessor();
        else if (!isDeclared)
            Delete();
    }

    /// <summary>The pod ends without notice, so its agent releases no lease.</summary>
    public void End()
    {
        _generation++;
        Replace(downFor: 1);
        ScheduleSuccessor();
    }

    public override string? Variable(string name) => name switch
    {
        "POD_NAME" or PodLayout.Member => Name,
        PodLayout.PodNamespace => Deployment.Namespace,
        PodLayout.PodUid => $"{Deployment.Namespace}-{Name}-{_generation}",
        _ => null,
    };

    protected override void ShutDown()
    {
        Agent?.Terminate();
        End();
    }

    protected override string Info(string section) => "";

    protected override RespValue? ExecuteOwn(string[] words) => null;

    private void ScheduleSuccessor() => Schedule(IsDeclared ? Now + 1 + World.DrawStartDelay() : long.MaxValue);
}
