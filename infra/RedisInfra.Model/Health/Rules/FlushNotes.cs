using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Errors;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Health.Observed;

namespace RedisInfra.Model.Health.Rules;

/// <summary>A flush is only a note, because many applications flush on purpose.</summary>
internal static class FlushNotes
{
    /// <summary>The note for a master that was flushed; null for other pods. Replicas would only repeat it.</summary>
    public static Finding? For(Declaration declaration, ObservedPod pod)
    {
        if (pod.Agent?.Health?.Flush is not { } flush || pod.ReadInfo()?.Text("role") != "master")
            return null;

        // The pods of a pool begin with the name by which the command knows the pool.
        var name = (declaration.Restores ?? []).Select(RestoreSecret.OwnerOf)
            .MaxBy(owner => pod.Name.StartsWith($"{owner}-", StringComparison.Ordinal) ? owner.Length : 0);
        var remedy = flush.IsKept()
            ? $"If that was an accident, this brings the keys back: redisinfra restore {name} --before-flush"
            : $"Only a backup can bring the keys back, because {flush.WhyNotKept}: redisinfra restore {name}";
        var text = flush.Describe();
        return Finding.About(
            pod.Name, HealthLevel.Ok, SharedErrors.Flushed, $"{char.ToUpperInvariant(text[0])}{text[1..]}.",
            remedy: remedy);
    }
}
