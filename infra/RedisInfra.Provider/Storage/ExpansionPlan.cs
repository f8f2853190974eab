using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Storage;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Storage;

/// <summary>The steps that bring claims in line with their declaration. Pure.</summary>
/// <param name="Grows">The claims that request too little, and the sizes that they should request.</param>
/// <param name="Waits">The claims whose volumes must have a size before the StatefulSet is deleted.</param>
/// <param name="Pending">Claims that request too little but have no volume yet, and so can't be changed.</param>
/// <param name="LetsGo">Whether the StatefulSet is replaced while its pods keep running.</param>
/// <param name="Refusals">The reasons why the plan can't be carried out.</param>
internal sealed record ExpansionPlan(
    ImmutableArray<(VolumeClaim Claim, string Size)> Grows, ImmutableArray<(VolumeClaim Claim, string Size)> Waits,
    ImmutableArray<VolumeClaim> Pending, bool LetsGo, ImmutableArray<Diagnostic> Refusals)
{
    /// <summary>Whether there is nothing to do.</summary>
    public bool IsEmpty => Grows.IsEmpty && !LetsGo;

    /// <param name="inputs">The declared inputs.</param>
    /// <param name="old">The inputs that were declared before; null when there were none. Then an existing StatefulSet
    /// may be somebody else's, and isn't replaced.</param>
    /// <param name="facts">The cluster's objects; none when it couldn't be asked.</param>
    public static ExpansionPlan Create(VolumesSpec inputs, VolumesSpec? old, VolumeFacts facts)
    {
        var small = inputs.Claims.SelectMany(claim => inputs.NamesOf(claim)
            .Select(facts.Find).OfType<VolumeClaim>().Where(one => !one.IsOf(claim.Size))
            .Select(one => (Claim: one, claim.Size))).ToList();
        var asking = small.ToLookup(pair => pair.Claim.Asks(pair.Size));
        var grows = asking[false].Where(pair => pair.Claim.IsBound).ToImmutableArray();
        return new ExpansionPlan(
            grows, [.. small.Where(pair => pair.Claim.IsBound)],
            [.. asking[false].Select(pair => pair.Claim).Where(claim => !claim.IsBound)],
            inputs.HasSet && old is not null && inputs.Differs(old),
            [
                .. old is null ? [] : Changes(inputs, old, facts),
                .. grows.Where(pair => facts.Classes is not null && facts.ClassOf(pair.Claim) is not { Expands: true })
                    .GroupBy(pair => pair.Claim.StorageClass).Select(group => Fixed(inputs, group.Key, [.. group])),
            ]);
    }

    private static IEnumerable<Diagnostic> Changes(
        VolumesSpec inputs, VolumesSpec old, VolumeFacts facts)
    {
        foreach (var claim in inputs.Claims)
        {
            if (old.Find(claim.Name) is not { } was)
                continue;
            if (StorageSize.Bytes(claim.Size) < StorageSize.Bytes(was.Size))
            {
                yield return StorageErrors.ImmutableSetting.At(
                    inputs.Where, $"The size of \"{claim.Name}\" changes from {was.Size} to {claim.Size}.",
                    cause: "Volumes can't shrink.",
                    remedy: $"Leave it at {was.Size}, or declare another deployment with the smaller size and "
                        + "takeOver: see docs/how-to/change-topology.md.");
            }

            if (claim.StorageClass != was.StorageClass && OtherClass(inputs, claim, facts) is { } other)
            {
                yield return StorageErrors.ImmutableSetting.At(
                    inputs.Where,
                    $"The storage class of \"{claim.Name}\" changes from {Words(was.StorageClass)} to "
                    + $"{Words(claim.StorageClass)}.",
                    cause: $"{other.Name} is of class \"{other.StorageClass}\", and a PVC keeps its class.",
                    remedy: $"Declare \"{other.StorageClass}\", or another deployment with the other class and "
                        + "takeOver: see docs/how-to/change-topology.md.");
            }
        }
    }

    /// <summary>An existing claim that has another class than the declared one.</summary>
    private static VolumeClaim? OtherClass(VolumesSpec inputs, DeclaredClaim claim, VolumeFacts facts)
    {
        var declared = claim.StorageClass ?? facts.Classes?.FirstOrDefault(item => item.IsDefault)?.Name;
        return inputs.NamesOf(claim).Select(facts.Find).FirstOrDefault(
            one => one is not null && one.StorageClass != declared);
    }

    private static Diagnostic Fixed(
        VolumesSpec inputs, string storageClass,
        ImmutableArray<(VolumeClaim Claim, string Size)> grows)
    {
        var cause = storageClass.Length == 0
            ? "Volumes without a storage class can't grow."
            : $"Storage class \"{storageClass}\" doesn't have allowVolumeExpansion: true.";
        return StorageErrors.ImmutableSetting.At(
            inputs.Where, $"{Names(grows.Select(pair => pair.Claim))} can't grow to {grows[0].Size}.", cause,
            remedy: $"Leave the size at {grows[0].Claim.Asked}, or set allowVolumeExpansion if the driver of the class "
                + "supports it.");
    }

    private static string Words(string? storageClass) =>
        storageClass is null ? "the default one" : $"\"{storageClass}\"";

    /// <summary>The names of claims, as a list for messages.</summary>
    public static string Names(IEnumerable<VolumeClaim> claims) =>
        string.Join(", ", claims.Select(claim => claim.Name));
}
