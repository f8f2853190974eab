namespace Lab.Tests.Placement;

/// <summary>Measures what one fault does to one deployment, and compares that with the promises.</summary>
internal sealed class FaultOutcome
{
    /// <summary>Redis replicates after it has answered, so a replica may lack the writes of the last moment.</summary>
    private static readonly TimeSpan s_replicationLag = TimeSpan.FromSeconds(1);

    /// <summary>Together, the two limits are shorter than a cut.</summary>
    private static readonly TimeSpan s_electionLimit = TimeSpan.FromSeconds(70);
    private static readonly TimeSpan s_clientLimit = TimeSpan.FromSeconds(45);

    private readonly NodeFault _fault;
    private readonly WrittenDeployment _deployment;
    private readonly IReadOnlyList<NodePod> _masters;
    private readonly List<string> _failures = [];
    private string _election = "";
    private string _longestWait = "";
    private string _lostWrites = "";

    private FaultOutcome(NodeFault fault, WrittenDeployment deployment, IReadOnlyList<NodePod> masters)
    {
        _fault = fault;
        _deployment = deployment;
        _masters = masters;
    }

    public IEnumerable<string> Failures => _failures.Select(failure => $"{_fault}, {_deployment.Label}: {failure}");

    public string Label => _deployment.Label;

    /// <summary>The time from the first lost write to the last.</summary>
    public TimeSpan LostSpan { get; private set; }

    private bool HasOutage => _deployment.FailureTimeout is null && _masters.Count > 0;

    /// <summary>Finds the masters on the node, before the fault.</summary>
    public static async Task<FaultOutcome> PrepareAsync(NodeFault fault, WrittenDeployment deployment)
    {
        var masters = await deployment.Servers.MastersAsync();
        var outcome = new FaultOutcome(fault, deployment, [.. masters.Where(master => master.Node == fault.Node)]);
        var shards = (await deployment.Servers.PodsAsync()).DistinctBy(pod => pod.Shard).Count();
        outcome.Expect(masters.Count == shards && shards > 0, $"{shards} shards had {masters.Count} masters before");
        return outcome;
    }

    /// <summary>Asks the servers on the other nodes until they have replaced all masters of the node.</summary>
    public async Task MeasureElectionAsync(DateTimeOffset startedAt)
    {
        if (_deployment.FailureTimeout is not { } failureTimeout || _masters.Count == 0)
            return;

        _election = "none";
        var elections = _masters.Select(master => _deployment.Servers.WaitForSuccessorAsync(master, s_electionLimit));
        if (!await SucceedsAsync(Task.WhenAll(elections)))
            return;

        var took = Timeline.Now - startedAt;
        _election = Seconds(took);
        Timeline.Print($"{_deployment.Label}: a new master after {_election}");
        var limit = (2 * failureTimeout) + TimeSpan.FromSeconds(10);
        if (_fault.Kind == NodeFaultKind.Off)
            Expect(took <= limit, $"the election took {_election}, and not at most {Seconds(limit)}");
    }

    /// <summary>The writers on the other nodes go on during the fault, unless their only server is away.</summary>
    public async Task CheckWritersAsync(DateTimeOffset appliedAt)
    {
        if (!HasOutage)
        {
            await SucceedsAsync(_deployment.Writers.GoOnAsync(s_clientLimit, _fault.Node));
            return;
        }

        var writes = _deployment.Writers.WritesSince(appliedAt + s_replicationLag);
        Expect(writes.All(write => write.Node == _fault.Node), "other nodes still reached the server");
        _election = "no replica";
    }

    /// <summary>Reads the writes back, when the deployment is whole again.</summary>
    /// <param name="startedAt">The time before the fault was caused.</param>
    /// <param name="appliedAt">The time from which the fault was certainly in effect.</param>
    /// <param name="readSince">Earlier writes have been read back after an earlier fault.</param>
    public async Task ConcludeAsync(DateTimeOffset startedAt, DateTimeOffset appliedAt, DateTimeOffset readSince)
    {
        await SucceedsAsync(_deployment.Writers.GoOnAsync(s_clientLimit));
        var writes = _deployment.Writers.WritesSince(startedAt);
        var waits = writes.Where(write => _fault.Kind == NodeFaultKind.Drain || write.Node != _fault.Node);
        _longestWait = Seconds(waits.Select(write => write.Wait).DefaultIfEmpty().Max());

        var lost = await _deployment.Writers.FindLostAsync(readSince);
        _lostWrites = $"{lost.Count} of {writes.Count}";
        if (lost.Count > 0)
        {
            _lostWrites += $", the last after {Seconds(lost[^1].AcknowledgedAt - startedAt)}";
            LostSpan = lost[^1].AcknowledgedAt - lost[0].AcknowledgedAt;
        }

        var forbidden = lost.Where(write => !MayBeLost(write, startedAt, appliedAt)).ToList();
        if (forbidden.Count > 0)
            _failures.Add($"{forbidden.Count} writes must not be lost, from {forbidden[0]} to {forbidden[^1]}");
    }

    /// <summary>The cells of the row, in the order of <see cref="NodeFaultTable"/>.</summary>
    public string[] ToRow(TimeSpan wholeAfter) =>
    [
        $"{_fault}", _deployment.Label, $"{_masters.Count}", _election, _longestWait, _lostWrites,
        $"{wholeAfter.TotalSeconds:0} s", _failures.Count == 0 ? "passed" : "**failed**",
    ];

    private static string Seconds(TimeSpan time) => $"{time.TotalSeconds:0.0} s";

    private bool MayBeLost(AcknowledgedWrite write, DateTimeOffset startedAt, DateTimeOffset appliedAt)
    {
        if (_fault.Kind == NodeFaultKind.Drain || _masters.Count == 0 || _deployment.Fence is not { } fence)
            return false;

        var isCutOffWithMaster = _fault.Kind == NodeFaultKind.Cut && write.Node == _fault.Node;
        var latest = isCutOffWithMaster ? appliedAt + fence : appliedAt;
        return write.AcknowledgedAt >= startedAt - s_replicationLag && write.AcknowledgedAt <= latest;
    }

    private void Expect(bool condition, string failure)
    {
        if (!condition)
            _failures.Add(failure);
    }

    /// <summary>A wait that runs into its deadline is recorded, and the run goes on.</summary>
    private async Task<bool> SucceedsAsync(Task wait)
    {
        try
        {
            await wait;
            return true;
        }
        catch (Xunit.Sdk.XunitException failure)
        {
            _failures.Add(failure.Message);
            return false;
        }
    }
}
