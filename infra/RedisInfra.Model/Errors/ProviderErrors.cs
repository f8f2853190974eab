using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>Errors that all resources of the provider have in common.</summary>
public static class ProviderErrors
{
    public static readonly DiagnosticDescriptor CannotImport = new(
        "RI3023",
        Text: "A topology can't be imported.",
        Cause: "Its id doesn't name its members.",
        Remedy: "Declare the deployment and run up, which adopts running servers.");

    public static readonly DiagnosticDescriptor InvalidInput = new(
        "RI3103",
        Text: "An input of a RedisInfra resource is unknown or missing, or has an invalid value.",
        Cause: "",
        Remedy: "Correct the input. If a RedisInfra component has created the resource, check that the library and the "
            + "provider have the same version.");

    public static readonly DiagnosticDescriptor OtherVersion = new(
        "RI3104",
        Text: "The provider has another version than the RedisInfra package of the program, or the tool is older.",
        Cause: "The provider could misread what the components declare.",
        Remedy: "Use the same version for both, or remove pulumi-resource-redisinfra from the PATH and from `plugins` "
            + "in Pulumi.yaml, so that Pulumi downloads the matching provider.");
}
