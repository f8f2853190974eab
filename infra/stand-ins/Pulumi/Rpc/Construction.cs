using System.Collections.Immutable;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using Pulumi.Hosting;

namespace Pulumi.Rpc;

/// <summary>Runs a provider's Construct as a program that registers resources in the caller's run.</summary>
internal static class Construction
{
    public static async Task<ConstructReply> RunAsync(
        Provider provider, IEngine engine, ConstructCall call, CancellationToken token)
    {
        var context = new HostContext(
            call.Organization, call.Project, call.Stack, call.Preview, "", call.Config.ToImmutableDictionary(),
            [.. call.SecretKeys], new MonitorClient(call.Monitor, engine));
        var request = new ConstructRequest(call.Type, call.Name, call.Inputs.ToBag(), OptionsOf(call));
        var response = await Deployment.RunInlineAsync(context, () => provider.Construct(request, token));
        var reply = new ConstructReply { Urn = response.Urn, Outputs = response.Outputs.ToWire() };
        foreach (var (name, urns) in response.OutputDependencies)
            reply.Dependencies[name] = new() { Urns = { urns.Select(urn => urn.ToString()) } };
        return reply;
    }

    private static ComponentResourceOptions OptionsOf(ConstructCall call) => new()
    {
        Parent = new ReferencedResource(call.Parent),
        Protect = call.Protect,
        RetainOnDelete = call.Retain,
        DependsOn = call.Dependencies.Select(urn => new ReferencedResource(urn)).ToArray<Resource>(),
        Providers = [.. call.Providers.Select(provider => new ProviderResource(provider.Key, provider.Value))],
        Aliases = [.. call.Aliases.Select(AliasOf)],
    };

    private static Input<Alias> AliasOf(FormerName former) => former.Parts is not { } parts
        ? new Alias { Urn = former.Urn }
        : new Alias
        {
            Name = parts.Name,
            Type = parts.Type,
            Stack = parts.Stack,
            Project = parts.Project,
            ParentUrn = parts.NoParent ? null : (Input<string>)parts.Parent,
            NoParent = parts.NoParent,
        };
}
