namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>A standalone server.</summary>
internal sealed class SingleDeployment : Deployment
{
    private readonly RedisMember _server;

    public SingleDeployment(LifecycleWorld world, string @namespace) : base(world, @namespace)
    {
        _server = new(this, ordinal: 0);
        Members = [_server];
    }

    public override IReadOnlyList<int> Sizes { get; } = [1];

    public override IReadOnlyList<MemberPod> Members { get; }

    public override int LongestUp => 6;

    public override MemberPod? Route(string key) => _server.Serves ? _server : null;

    public override async Task UpAsync(UpRun run, int size)
    {
        await CheckFoldersAsync(run, size);
        await ScaleAsync(run, size);
    }
}
