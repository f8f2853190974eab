namespace Pulumi;

public sealed class ComponentResourceOptions : ResourceOptions
{
    private List<ProviderResource>? _providers;

    /// <summary>The providers that the component's children use, one for each package.</summary>
    public List<ProviderResource> Providers
    {
        get => _providers ??= [];
        set => _providers = value;
    }

    /// <summary>A copy of the first options with the values that the second has set. Lists are joined.</summary>
    public static ComponentResourceOptions Merge(ComponentResourceOptions? options1, ComponentResourceOptions? options2)
    {
        var merged = (ComponentResourceOptions)(options1 ?? new()).Clone();
        merged.MergeFrom(options2 ?? new());
        merged.Providers.AddRange(options2?.Providers ?? []);
        return merged;
    }

    internal override ResourceOptions Clone() => CopyTo(new ComponentResourceOptions { Providers = [.. Providers] });
}
