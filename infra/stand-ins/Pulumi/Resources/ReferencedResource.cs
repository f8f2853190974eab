using Pulumi.Experimental;

namespace Pulumi;

/// <summary>A resource that came from an output: only its identity is known here.</summary>
internal sealed class ReferencedResource : CustomResource
{
    public ReferencedResource(ResourceReference reference)
        : base(reference.URN, reference.Id is { } id && id.TryGetString(out var known) ? known : null)
    {
    }

    public ReferencedResource(string urn) : base(urn, id: null)
    {
    }
}
