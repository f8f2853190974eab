using Pulumi;
using RedisInfra.Model.Storage;

namespace RedisInfra.Components;

/// <summary>Declares the resource that enlarges the PVCs of a workload, for all components.</summary>
internal static class GrowingVolumes
{
    /// <summary>Adds the <see cref="Volumes"/>, which grow before the StatefulSet is updated.</summary>
    /// <param name="options">
    /// The options of the StatefulSet, with all its other dependencies. These dependencies finish first, so that the
    /// StatefulSet is missing only for a moment.
    /// </param>
    /// <param name="scope">The component's scope.</param>
    /// <param name="role">The role of the StatefulSet among the component's children.</param>
    /// <param name="workload">The name of the StatefulSet.</param>
    /// <param name="pods">The names of its pods.</param>
    /// <param name="drain">The resource that removes members before their pods are deleted.</param>
    /// <param name="templates">The storage for each PVC template. Storage without PVCs is ignored.</param>
    public static void GrowBefore(
        this CustomResourceOptions options, ComponentScope scope, string role, string workload,
        IEnumerable<string> pods, Resource drain,
        params IEnumerable<(string Name, DataStorage Storage)> templates)
    {
        var pvcs = templates.Where(template => template.Storage is DataStorage.Claims)
            .Select(template => ToDeclaredPvc(template.Name, (DataStorage.Claims)template.Storage)).ToList();
        if (pvcs.Count == 0)
            return;
        var spec = Output.All(pvcs).Apply(declared => new VolumesSpec(workload, [.. pods], declared));
        var args = new SpecArgs<VolumesSpec>(spec) { Kubernetes = scope.Kubernetes };
        var volumeOptions = new CustomResourceOptions { Parent = scope.Parent, Protect = false };
        if (scope.Args.Stopped)
            volumeOptions.ResourceTransformations.Add(StoppedChildren.Transform);
        volumeOptions.DependsOn.AddRange(options.DependsOn);
        volumeOptions.DependsOn.Add(drain);
        options.DependsOn.Add(new Volumes(scope.ChildName($"{role}-volumes"), args, volumeOptions));
    }

    public static Output<DeclaredPvc> ToDeclaredPvc(string name, DataStorage.Claims storage) => Output
        .Tuple(Inputs.Text(storage.Size.AsQuantity())!.ToOutput(), Inputs.OrNull(storage.StorageClass?.ToOutput()))
        .Apply(values => new DeclaredPvc(name, values.Item1, values.Item2));
}
