using Pulumi.Rpc;

namespace Pulumi;

/// <summary>An instance of a provider with its own configuration.</summary>
public class ProviderResource : CustomResource
{
    public ProviderResource(string package, string name, ResourceArgs args, CustomResourceOptions? options = null)
        : base($"pulumi:providers:{package}", name, args, options) => Package = package;

    /// <summary>A provider of another program, by its reference: "{urn}::{id}".</summary>
    internal ProviderResource(string package, string reference)
        : base(reference[..reference.LastIndexOf("::")], reference[(reference.LastIndexOf("::") + 2)..]) =>
        Package = package;

    internal string Package { get; }

    internal async Task<string> GetReferenceAsync()
    {
        var urn = await Urn.GetValueAsync("").ConfigureAwait(false);
        var id = await Id.GetValueAsync("").ConfigureAwait(false);
        return $"{urn}::{(id.Length == 0 ? WireValues.Unknown : id)}";
    }
}
