using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Cluster.Rebalancing.Reports;

/// <summary>A plan as data for programs. Properties that don't apply to a result are left out of its JSON.</summary>
/// <param name="Kind">balanced, steps, resume, notReady or refused.</param>
public sealed record PlanDocument(string Kind)
{
    /// <summary>
    /// The digest of the topology for which the plan was made. The plan is carried out only while it is the same.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Fingerprint { get; init; }

    /// <summary>windows, redisImport or valkeyMigrateSlots.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Method { get; init; }

    /// <summary>Number of slots to move.</summary>
    public int Slots { get; init; }

    /// <summary>Number of keys to move.</summary>
    public long Keys { get; init; }

    /// <summary>Estimated number of bytes to move.</summary>
    public long Bytes { get; init; }

    /// <summary>Estimated time in seconds.</summary>
    public double EstimateSeconds { get; init; }

    /// <summary>The moves, in the order in which they start.</summary>
    public ImmutableArray<MoveItem> Moves { get; init; } = [];

    /// <summary>The data of each shard before and after, with estimated bytes.</summary>
    public ImmutableArray<ShardFill> Fill { get; init; } = [];

    /// <summary>Functions that are copied first.</summary>
    public ImmutableArray<CopyItem> FunctionCopies { get; init; } = [];

    /// <summary>Members at which cluster-allow-replica-migration is no during the move.</summary>
    public ImmutableArray<string> KeepRole { get; init; } = [];

    /// <summary>Slots that a stopped move left open, and what is done with them.</summary>
    public ImmutableArray<OpenSlotItem> OpenSlots { get; init; } = [];

    /// <summary>What must happen first.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Waiting { get; init; }

    /// <summary>The reasons for a refusal.</summary>
    public ImmutableArray<FindingItem> Refusals { get; init; } = [];

    /// <summary>Findings that don't prevent the plan.</summary>
    public ImmutableArray<FindingItem> Warnings { get; init; } = [];

    /// <summary>Converts a result.</summary>
    /// <param name="result">The result of planning.</param>
    /// <param name="isGentle">Whether the moves will pause in between; used for the estimated time.</param>
    public static PlanDocument From(RebalanceResult result, bool isGentle = false) => result switch
    {
        RebalanceResult.Steps { Plan: var plan } => From(plan, MoveSpeed.For(plan.Method, isGentle)),
        RebalanceResult.Resume resume => new PlanDocument("resume")
        {
            OpenSlots = [.. PlanFormatter.OpenSlots(resume.Items)
                .Select(open => new OpenSlotItem(open.Slots.ToString(), open.Slots.Count, open.Text))],
            KeepRole = [.. resume.KeepRole.Select(member => member.Name)],
        },
        RebalanceResult.NotReady wait => new PlanDocument("notReady") { Waiting = wait.Reason },
        RebalanceResult.Refused refused => new PlanDocument("refused")
        {
            Refusals = [.. refused.Diagnostics.Select(FindingItem.From)],
        },
        RebalanceResult.Balanced balanced => new PlanDocument("balanced")
        {
            Fill = balanced.Fill,
            Warnings = [.. balanced.Warnings.Select(FindingItem.From)],
        },
        _ => throw new InvalidOperationException($"bug in RedisInfra: {result.GetType().Name} has no document"),
    };

    /// <summary>Converts a plan, with the estimated time for a certain speed.</summary>
    public static PlanDocument From(RebalancePlan plan, MoveSpeed speed) => new("steps")
    {
        Fingerprint = plan.Fingerprint,
        Method = JsonNamingPolicy.CamelCase.ConvertName(plan.Method.ToString()),
        Slots = plan.Slots,
        Keys = plan.Keys,
        Bytes = plan.Bytes,
        EstimateSeconds = Math.Round(MoveEstimate.Duration(plan.Moves, speed).TotalSeconds, 1),
        Moves = [.. plan.Moves.Select(MoveItem.Create)],
        Fill = plan.Fill,
        FunctionCopies = [.. plan.FunctionCopies.Select(copy => new CopyItem(copy.From.Name, copy.To.Name))],
        KeepRole = [.. plan.KeepRole.Select(member => member.Name)],
        Warnings = [.. plan.Warnings.Select(FindingItem.From)],
    };
}

/// <summary>A move in a <see cref="PlanDocument"/>.</summary>
/// <param name="From">The name of the source.</param>
/// <param name="To">The name of the destination.</param>
/// <param name="Slots">The slots: <c>0-5460,10923</c>.</param>
/// <param name="SlotCount">Number of slots.</param>
/// <param name="Keys">Number of keys in them.</param>
/// <param name="Bytes">Memory of these keys, in bytes.</param>
public sealed record MoveItem(
    string From, string To, string Slots, int SlotCount, long Keys, long Bytes, string Reason)
{
    /// <summary>Converts a move.</summary>
    public static MoveItem Create(SlotMove move) => new(move.From.Name, move.To.Name, move.Slots.ToString(),
        move.Slots.Count, move.Keys, move.Bytes, move.Reason);
}

/// <summary>A copy of functions in a <see cref="PlanDocument"/>.</summary>
/// <param name="From">The name of the member that has them.</param>
/// <param name="To">The name of the member that gets them.</param>
public sealed record CopyItem(string From, string To);

/// <summary>Slots that a stopped move left open, in a <see cref="PlanDocument"/>.</summary>
/// <param name="Slots">The slots: <c>7-9,100</c>.</param>
/// <param name="SlotCount">Number of slots.</param>
/// <param name="What">What is done with them, and why.</param>
public sealed record OpenSlotItem(string Slots, int SlotCount, string What);

/// <summary>A finding in the JSON of a cluster command.</summary>
/// <param name="Code">RI and four digits.</param>
/// <param name="Severity">info, warning or error.</param>
/// <param name="Where">The place.</param>
/// <param name="Text">What is wrong.</param>
/// <param name="Cause">The reason.</param>
/// <param name="Remedy">How to fix it.</param>
public sealed record FindingItem(string Code, string Severity, string Where, string Text, string Cause, string Remedy)
{
    /// <summary>Converts a finding.</summary>
    public static FindingItem From(Diagnostic finding) => new(
        finding.Code, finding.Severity.ToString().ToLowerInvariant(),
        finding.Where, finding.Text, finding.Cause, finding.Remedy);
}
