using k8s.Models;
using RedisInfra.Contract.Storage;

namespace RedisInfra.Provider.Rollout;

/// <summary>What can be found out about the data folders of a group of servers without creating a pod.</summary>
/// <param name="Current">The assignment in the Secret; null if there is none.</param>
/// <param name="Answers">The pods whose agents have described their folders.</param>
/// <param name="Uninspected">
/// The members that are about to start on existing volumes that no agent has described.
/// </param>
internal sealed record FolderObservation(
    FolderAssignment? Current,
    IReadOnlyList<(V1Pod Pod, IReadOnlyList<FolderReport> Folders)> Answers,
    IReadOnlyList<(string Member, IReadOnlyDictionary<string, string> Pvcs)> Uninspected);
