using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Files;

/// <summary>
/// An immutable Secret with files for pods, whose name has a digest of its content. The files are programs and their
/// configuration, so they aren't in a ConfigMap, which many more users and tools may write.
/// </summary>
/// <param name="Namespace">The namespace of the Secret.</param>
/// <param name="Name">The name of the Secret.</param>
/// <param name="Series">The label that the Secret shares with its earlier versions.</param>
/// <param name="Labels">The other labels.</param>
/// <param name="Files">The contents of the files by name.</param>
internal sealed record ContentSecret(
    string Namespace, string Name, (string Key, string Value) Series, ImmutableDictionary<string, string> Labels,
    IReadOnlyDictionary<string, byte[]> Files)
{
    /// <summary>
    /// The kinds that can name a Secret. Each kind comes before the kind that is created from it, so an object that
    /// appears between two lists can't be missed.
    /// </summary>
    private static readonly (string ApiVersion, string Kind)[] s_users =
    [
        ("batch/v1", "CronJob"), ("batch/v1", "Job"), ("apps/v1", "ControllerRevision"), ("apps/v1", "ReplicaSet"),
        ("v1", "Pod"),
    ];

    public ObjectText Place => new("v1", "Secret", Namespace, Name, "");

    /// <summary>The files as the field <c>data</c> of a Secret has them.</summary>
    public static JsonObject Encode(IReadOnlyDictionary<string, byte[]> files) =>
        JsonSerializer.SerializeToNode(files)!.AsObject();

    /// <summary>Whether the Secret exists with exactly these files.</summary>
    public async Task<bool> IsIntactAsync(IKubernetesObjects objects, CancellationToken cancellationToken) =>
        await objects.GetAsync(Place, cancellationToken) is { } found && HasFiles(found);

    /// <summary>Creates the Secret, or updates its labels.</summary>
    public async Task WriteAsync(IKubernetesObjects objects, CancellationToken cancellationToken)
    {
        // Somebody has created it again with other files. It may be immutable, and applying removes no foreign file.
        if (await objects.GetAsync(Place, cancellationToken) is { } found && !HasFiles(found))
            await objects.DeleteAsync(Place, cancellationToken);

        var labels = JsonSerializer.SerializeToNode(Labels.SetItem(Series.Key, Series.Value))!;
        var secret = Place.With(labels, "data", Encode(Files));
        secret["immutable"] = true;
        await objects.ApplyAsync(secret, cancellationToken);
    }

    /// <summary>Deletes the Secrets of the series that nothing names, except <paramref name="kept"/>.</summary>
    public async Task DeleteUnusedAsync(IKubernetesObjects objects, string? kept, CancellationToken cancellationToken)
    {
        var found = await objects.ListAsync("v1", "Secret", $"{Series.Key}={Series.Value}", cancellationToken);
        var unused = found.Select(secret => secret.Name()).Where(name => name != kept).ToList();
        foreach (var (apiVersion, kind) in s_users)
        {
            if (unused.Count == 0)
                return;
            foreach (var user in await objects.ListAsync(apiVersion, kind, null, cancellationToken))
            {
                var json = user.ToJsonString();
                unused.RemoveAll(name => json.Contains($"\"{name}\"", StringComparison.Ordinal));
            }
        }

        foreach (var name in unused)
            await objects.DeleteAsync(Place with { Name = name }, cancellationToken);
    }

    private bool HasFiles(JsonObject secret) => JsonNode.DeepEquals(secret["data"], Encode(Files));
}
