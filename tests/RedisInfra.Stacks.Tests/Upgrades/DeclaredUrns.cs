using System.Collections.Concurrent;
using System.Text.Json;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Components;

namespace RedisInfra.Stacks.Tests.Upgrades;

/// <summary>
/// Runs a program under mocks, and works out the URNs and aliases as the engine does, because the URNs of mocks lack
/// most parents. A URN is given without its stack and project.
/// </summary>
internal sealed class DeclaredUrns : IMocks
{
    /// <summary>Only a stack's class can add a transformation to all resources, and it takes no arguments.</summary>
    private static readonly AsyncLocal<(DeclaredUrns Run, Action Program)> s_current = new();

    private readonly ConcurrentDictionary<Resource, ResourceOptions> _options = new();
    private readonly ConcurrentDictionary<(string Type, string Name), string> _objects = new();

    /// <returns>
    /// A line for each URN that the program declares or has an alias for. A Kubernetes resource's line ends with its
    /// object's name, because another name replaces the object.
    /// </returns>
    public static async Task<List<string>> ReadAsync(Action program)
    {
        var run = new DeclaredUrns();
        s_current.Value = (run, program);
        await Deployment.TestAsync<ProgramStack>(run, new TestOptions { IsPreview = false });
        List<string> lines = [];
        foreach (var resource in run._options.Keys)
        {
            var name = run._objects.GetValueOrDefault((resource.GetResourceType(), resource.GetResourceName()));
            lines.AddRange((await run.IdentitiesAsync(resource)).Select(urn => $"{urn} {name}".TrimEnd()));
        }

        return [.. lines.Distinct().Order(StringComparer.Ordinal)];
    }

    public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
    {
        if (args.Inputs.GetValueOrDefault("metadata") is not { } metadata)
        {
            var generated = new Dictionary<string, object> { ["name"] = args.Name! };
            return Task.FromResult<(string?, object)>((args.Name, args.Inputs.Add("metadata", generated)));
        }

        _objects[(args.Type!, args.Name!)] = $"{JsonSerializer.SerializeToNode(metadata)!["name"]}";
        return Task.FromResult<(string?, object)>((args.Name, args.Inputs));
    }

    public Task<object> CallAsync(MockCallArgs args) => throw new NotSupportedException(args.Token);

    /// <summary>The resource's own URN, and then its aliases, also those that it gets from its parents.</summary>
    private async Task<List<Identity>> IdentitiesAsync(Resource? resource)
    {
        if (resource is null || !_options.TryGetValue(resource, out var options))
            return [Identity.Root];

        var own = new Identity(resource.GetResourceType(), resource.GetResourceName());
        var parents = await IdentitiesAsync(options.Parent);
        List<Identity> found = [.. parents.Select(parent => own.Below(parent, parents[0]))];
        foreach (var input in options.Aliases)
        {
            var alias = (await Inputs.KnownAsync(input))!;
            var former = new Identity(
                await Inputs.KnownAsync(alias.Type) ?? own.Types, await Inputs.KnownAsync(alias.Name) ?? own.Name);
            var formerParents = await IdentitiesAsync(alias.NoParent ? null : alias.Parent ?? options.Parent);
            found.AddRange(formerParents.Select(parent => former.Below(parent, formerParents[0])));
        }

        return found;
    }

    private ResourceTransformationResult? Add(ResourceTransformationArgs declared)
    {
        if (declared.Resource is not Pulumi.Stack)
            _options[declared.Resource] = declared.Options;
        return null;
    }

    private sealed class ProgramStack : Pulumi.Stack
    {
        public ProgramStack()
            : base(new StackOptions { ResourceTransformations = { s_current.Value.Run.Add } }) =>
            s_current.Value.Program();
    }

    private sealed record Identity(string Types, string Name)
    {
        public static Identity Root { get; } = new("", "");

        /// <summary>A name that begins with the parent's name follows an alias of that name.</summary>
        public Identity Below(Identity parent, Identity currentParent) => new(
            $"{parent.Types}${Types}".TrimStart('$'),
            Name.StartsWith(currentParent.Name, StringComparison.Ordinal)
                ? parent.Name + Name[currentParent.Name.Length..]
                : Name);

        public override string ToString() => $"{Types}::{Name}";
    }
}
