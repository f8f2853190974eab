using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Storage;

/// <summary>Runs in a short-lived pod without a server. It describes the data folders, and changes nothing.</summary>
internal sealed class InspectionSupervisor(Pod pod) : Supervisor(pod)
{
    public override AgentStatus Status { get; } = new(true, "the pod only inspects data folders");

    public override Task<AgentReply> AnswerAsync(AgentCall call) => call switch
    {
        AgentCall.DescribeFolders { Members: { } members } => OwnedFolder.DescribeExportAsync(Pod, members),
        AgentCall.DescribeFolders => OwnedFolder.DescribeAsync(OwnedFolder.FindAll(Pod), areAccepted: false),
        _ => base.AnswerAsync(call),
    };

    protected override Task<TimeSpan> StepAsync() => Task.FromResult(ServingInterval);
}
