using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using Pulumi.Utilities;
using RedisInfra.Components;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Stacks;
using RedisInfra.Stacks.Reading;

namespace RedisInfra.Provider.Construction;

/// <summary>Declares a component for a program in any language. Its inputs are the keys of a stack file.</summary>
internal static class ComponentFactory
{
    private const string Root = "args";

    /// <exception cref="DiagnosticException">The inputs have errors; contains all of them.</exception>
    public static async Task<ConstructResponse> ConstructAsync(ConstructRequest request)
    {
        var component = Component.All.FirstOrDefault(component => component.Token == request.Type)
            ?? throw new NotSupportedException($"the provider redisinfra has no component {request.Type}");
        var inputs = new ComponentInputs(Root, request.Inputs);
        var args = await ReadAsync(component, request, inputs);
        request.Options.DependsOn.Add(await inputs.SourcesOfPlainValuesAsync());
        var declared = component.Declare(request.Name, args, request.Options);

        var outputs = new Dictionary<string, PropertyValue>();
        var dependencies = new Dictionary<string, ISet<Urn>>();
        foreach (var (name, property) in component.Outputs)
        {
            var value = await OutputValues.WriteAsync(property.GetValue(declared));
            outputs[name] = value.WithDependencies([]);
            dependencies[name] = value.Dependencies.ToHashSet();
        }

        return new(new Urn(await OutputUtilities.GetValueAsync(declared.Urn)), outputs, dependencies);
    }

    /// <summary>Reads the arguments and checks every rule up front, so that errors name the keys.</summary>
    private static async Task<ResourceArgs> ReadAsync(
        Component component, ConstructRequest request, ComponentInputs inputs)
    {
        var subject = $"{component.Type.Name} \"{request.Name}\"";
        var violations = new Violations(subject);
        var keys = new SettingsReader(violations, Root, inputs.Json);
        var reader = new DeploymentReader(keys, SiteSettings.None) { ReadInput = inputs.Read };
        var args = (ResourceArgs)Activator.CreateInstance(component.ArgsType)!;
        reader.Fill(args);
        StackFile.CheckIdleKeys(args, keys);
        keys.Finish();
        reader.Report(await component.Check(request.Name, args).AllAsync());

        var errors = inputs.Review(subject, violations);
        return errors.Count == 0 ? args : throw new DiagnosticException(errors.ConvertAll(WithoutRoot));
    }

    /// <summary>The reader needs a name for the group of all inputs, but users don't know that name.</summary>
    private static Diagnostic WithoutRoot(Diagnostic error) =>
        error with { Argument = error.Argument == Root ? null : error.Argument![$"{Root}.".Length..] };
}
