using System.Collections.Immutable;
using Pulumi.Experimental;

namespace Pulumi.Hosting;

/// <summary>
/// What a program talks to: the engine's resource monitor in a real run, or mocks in a unit test.
/// </summary>
internal interface IMonitor
{
    const string GetResource = "pulumi:pulumi:getResource";

    Task<RegisterResponse> RegisterResourceAsync(RegisterRequest request);

    /// <summary>Reads a resource that exists already and isn't managed here: <c>Get</c>, <c>options.Id</c>.</summary>
    Task<RegisterResponse> ReadResourceAsync(RegisterRequest request, string id);

    /// <summary>
    /// The result of <see cref="GetResource"/>, which has a registered resource's outputs in "state".
    /// </summary>
    Task<ImmutableDictionary<string, PropertyValue>> GetResourceAsync(string urn) => throw new NotSupportedException();

    Task RegisterResourceOutputsAsync(string urn, ImmutableDictionary<string, PropertyValue> outputs);

    Task LogAsync(LogRequest message);
}
