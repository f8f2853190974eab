using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Keeps Pulumi from repeating a refusal of a value that was only known after the constructor had returned.
/// </summary>
/// <remarks>
/// Pulumi wraps the exception of a failed input in a new one for each resource, and shows each with its stack trace.
/// But it reads <c>DependsOn</c> before the inputs, and shows an exception from there only once. An output that never
/// becomes known is no alternative, because Pulumi waits for all outputs even after a failure.
/// </remarks>
internal static class FailedDependencies
{
    /// <summary>Lets a child fail in its <c>DependsOn</c> if a dependency or the namespace has failed.</summary>
    public static ResourceTransformation CheckFor(ComponentScope scope) => child =>
    {
        var check = CheckAsync(scope.Namespace, child.Options.DependsOn.ToOutput());
        child.Options.DependsOn.AddRange(Output.Create(check));
        return new ResourceTransformationResult(child.Args, child.Options);
    };

    /// <returns>An empty list of dependencies.</returns>
    private static async Task<ImmutableArray<Resource>> CheckAsync(
        Output<string> @namespace, Output<ImmutableArray<Resource>> dependencies)
    {
        await Inputs.KnownAsync<string>(@namespace).ConfigureAwait(false);
        var known = await Inputs.KnownValueAsync<ImmutableArray<Resource>>(dependencies).ConfigureAwait(false);
        foreach (var dependency in known ?? [])
            await Inputs.KnownAsync<string>(dependency.Urn).ConfigureAwait(false);
        return [];
    }
}
