namespace RedisInfra.Model.Diagnostics;

/// <summary>Errors that all resources of the provider have in common.</summary>
public static class ProviderErrors
{
    public static readonly DiagnosticDescriptor InvalidInput = new(
        "RI3103",
        Text: "An input of a RedisInfra resource is unknown or missing, or has an invalid value.",
        Cause: "",
        Remedy: "Correct the input. If a RedisInfra component has created the resource, check that the library and "
            + "the provider have the same version.");
}
