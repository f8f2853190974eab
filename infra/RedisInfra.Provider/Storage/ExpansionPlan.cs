using System.Collections.Immutable;
using RedisInfra.Components;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Storage;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Storage;

/// <summary>The steps that bring PVCs in line with their declaration. Pure.</summary>
/// <param name="PvcsToGrow">The PVCs that request too little, and the sizes that they should request.</param>
/// <param name="PvcsToAwait">The PVCs whose volumes must have a size before the StatefulSet is deleted.</param>
/// <param name="UnboundPvcs">PVCs that request too little but have no volume yet, and so can't be changed.</param>
/// <param name="ReplacesStatefulSet">Whether the StatefulSet is replaced while its pods keep running.</param>
/// <param name="Refusals">The reasons why the plan can't be carried out.</param>
internal sealed record ExpansionPlan(
    ImmutableArray<(ObservedPvc Pvc, string Size)> PvcsToGrow,
    ImmutableArray<(ObservedPvc Pvc, string Size)> PvcsToAwait,
    ImmutableArray<ObservedPvc> UnboundPvcs, bool ReplacesStatefulSet, ImmutableArray<Diagnostic> Refusals)
{
    /// <summary>Whether there is nothing to do.</summary>
    public bool IsEmpty => PvcsToGrow.IsEmpty && !ReplacesStatefulSet;

    /// <param name="old">
    /// The inputs of the last update; null if there was none. In that case an existing StatefulSet may belong to
    /// somebody else, and isn't replaced.
    /// </param>
    /// <param name="facts">The cluster's objects; empty if the cluster couldn't be reached.</param>
    public static ExpansionPlan Create(VolumesSpec inputs, VolumesSpec? old, VolumeFacts facts)
    {
        List<(ObservedPvc Pvc, string Size)> tooSmall = [];
        foreach (var declared in inputs.Claims)
        {
            var existing = inputs.NamesOf(declared).Select(facts.Find).OfType<ObservedPvc>();
            foreach (var pvc in existing.Where(pvc => !pvc.HasAtLeast(declared.Size)))
                tooSmall.Add((pvc, declared.Size));
        }

        var unrequested = tooSmall.Where(pair => !pair.Pvc.RequestsAtLeast(pair.Size)).ToList();
        var grows = unrequested.Where(pair => pair.Pvc.IsBound).ToImmutableArray();
        var fixedClasses = grows
            .Where(pair => facts.Classes is not null && facts.ClassOf(pair.Pvc) is not { AllowsExpansion: true })
            .GroupBy(pair => pair.Pvc.StorageClass)
            .Select(group => CannotGrow(inputs, group.Key, [.. group]));
        var refusedChanges = old is null ? [] : Changes(inputs, old, facts);
        return new ExpansionPlan(
            grows,
            PvcsToAwait: [.. tooSmall.Where(pair => pair.Pvc.IsBound)],
            UnboundPvcs: [.. unrequested.Select(pair => pair.Pvc).Where(pvc => !pvc.IsBound)],
            ReplacesStatefulSet: inputs.HasSet && old is not null && inputs.Differs(old),
            Refusals: [.. refusedChanges, .. fixedClasses]);
    }

    private static IEnumerable<Diagnostic> Changes(
        VolumesSpec inputs, VolumesSpec old, VolumeFacts facts)
    {
        foreach (var wanted in inputs.Claims)
        {
            if (old.Find(wanted.Name) is not { } was)
                continue;
            if (Quantity.BytesOf(wanted.Size) < Quantity.BytesOf(was.Size))
            {
                yield return StorageErrors.ImmutableSetting.At(
                    inputs.Where, $"The size of \"{wanted.Name}\" changes from {was.Size} to {wanted.Size}.",
                    cause: "Volumes can't shrink.",
                    remedy: $"Leave it at {was.Size}.{Successor("the smaller size")}");
            }

            if (wanted.StorageClass != was.StorageClass && OtherClass(inputs, wanted, facts) is { } other)
            {
                yield return StorageErrors.ImmutableSetting.At(
                    inputs.Where,
                    $"The storage class of \"{wanted.Name}\" changes from {FormatClass(was.StorageClass)} to "
                    + $"{FormatClass(wanted.StorageClass)}.",
                    cause: $"{other.Name} is of class \"{other.StorageClass}\", and a PVC keeps its class.",
                    remedy: $"Declare \"{other.StorageClass}\".{Successor("the other class")}");
            }
        }

        string Successor(string change) => inputs.Redis is { } name ? $" {SuccessorAdvice.For(name, change)}." : "";
    }

    /// <summary>An existing PVC that has another class than the declared one.</summary>
    private static ObservedPvc? OtherClass(VolumesSpec inputs, DeclaredPvc wanted, VolumeFacts facts)
    {
        var declared = wanted.StorageClass ?? facts.Classes?.FirstOrDefault(item => item.IsDefault)?.Name;
        return inputs.NamesOf(wanted).Select(facts.Find).FirstOrDefault(
            pvc => pvc is not null && pvc.StorageClass != declared);
    }

    private static Diagnostic CannotGrow(
        VolumesSpec inputs, string storageClass,
        ImmutableArray<(ObservedPvc Pvc, string Size)> grows)
    {
        var cause = storageClass.Length == 0
            ? "Volumes without a storage class can't grow."
            : $"Storage class \"{storageClass}\" doesn't have allowVolumeExpansion: true.";
        return StorageErrors.ImmutableSetting.At(
            inputs.Where, $"{Names(grows.Select(pair => pair.Pvc))} can't grow to {grows[0].Size}.", cause,
            remedy: $"Leave the size at {grows[0].Pvc.Requested}, or set allowVolumeExpansion if the driver of the "
                + "class supports it.");
    }

    private static string FormatClass(string? storageClass) =>
        storageClass is null ? "the default one" : $"\"{storageClass}\"";

    /// <summary>The names of PVCs, as a list for messages.</summary>
    public static string Names(IEnumerable<ObservedPvc> pvcs) =>
        Amounts.List(pvcs.Select(pvc => pvc.Name));
}

/// <summary>The Kubernetes objects that an ExpansionPlan is made from.</summary>
/// <param name="Pvcs">The existing PVCs of the declared pods.</param>
/// <param name="Classes">The storage classes; null if they weren't read, for example without the permission.</param>
internal sealed record VolumeFacts(IReadOnlyList<ObservedPvc> Pvcs, IReadOnlyList<StorageClassFact>? Classes)
{
    public ObservedPvc? Find(string name) => Pvcs.FirstOrDefault(pvc => pvc.Name == name);

    public StorageClassFact? ClassOf(ObservedPvc pvc) =>
        Classes?.FirstOrDefault(item => item.Name == pvc.StorageClass);
}

/// <summary>An existing PVC.</summary>
/// <param name="StorageClass">Its class; "" for none.</param>
/// <param name="IsBound">Whether it has a volume.</param>
/// <param name="Requested">The size that it requests, as a quantity.</param>
/// <param name="Capacity">The size of its volume; "" before it has a volume.</param>
/// <param name="IsResizePending">Whether the volume has grown, and the node has yet to grow the file system.</param>
/// <param name="Conditions">Its conditions about growing, for messages; "" for none.</param>
internal sealed record ObservedPvc(
    string Name, string StorageClass, bool IsBound, string Requested, string Capacity, bool IsResizePending = false,
    string Conditions = "")
{
    public bool RequestsAtLeast(string size) => Quantity.BytesOf(Requested) >= Quantity.BytesOf(size);

    public bool HasAtLeast(string size) => Quantity.BytesOf(Capacity) >= Quantity.BytesOf(size);
}
