namespace Pulumi;

/// <summary>A file or a folder as a value. The stand-in has only the types, which PropertyValue.Match names.</summary>
public abstract class AssetOrArchive
{
    private protected AssetOrArchive()
    {
    }
}
