namespace Pulumi.Rpc;

/// <summary>
/// The versions of the official providers that have stand-ins. Resources ask for them and the plugins report them.
/// </summary>
internal static class PluginVersions
{
    public const string Kubernetes = "4.34.2";
    public const string Random = "4.21.6";

    /// <summary>The version for a type of resource; empty for any other package.</summary>
    public static string Of(string type) => type.Split(':') switch
    {
        ["kubernetes", ..] or ["pulumi", "providers", "kubernetes"] => Kubernetes,
        ["random", ..] or ["pulumi", "providers", "random"] => Random,
        _ => "",
    };
}
