using RedisInfra.Components.Tests.Harness;
using RedisInfra.Model.Preflight;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using static RedisInfra.Components.Tests.Harness.SampleState;

namespace RedisInfra.Components.Tests.Upgrades;

/// <summary>The inputs and outputs that our provider's resources have in users' states.</summary>
[Trait("Category", "Default")]
public sealed class StoredStateTests
{
    [Fact]
    public async Task Check_CommittedSamplesAndAllVariants_AreReadable()
    {
        var committed = await SampleState.ReadCommittedAsync();

        Assert.NotEmpty(committed);
        foreach (var resource in committed.Concat(await SampleState.Declared))
            StateFormat.Require($"{resource.Urn}", resource.Type, resource.Inputs);
    }

    [Fact]
    public async Task Names_OfEveryBaseline_StillExist()
    {
        List<string> names = [$"stamp {StateFormat.FormatInput}", $"stamp {StateFormat.VersionInput}"];
        names.AddRange(Enum.GetValues<EffectKind>().Select(kind => $"{new Effect(kind, "message")}"));
        names.AddRange(ObjectSchema.For<KubernetesTargetArgs>().Inputs.Select(name => $"kubernetes.{name}"));
        names.AddRange(PathsIn("plan", typeof(SavedPlan)));
        foreach (var resource in await SampleState.Current)
        {
            var schema = ObjectSchema.Find(resource.Type)!;
            var type = resource.Type.Split(':')[^1];
            var outputs = schema.Outputs.Union(resource.Outputs.Keys.Except(resource.Inputs.Keys));
            names.AddRange(schema.Inputs.Select(input => $"{type} input {input}"));
            names.AddRange(outputs.Select(output => $"{type} output {output}"));
            var owner = resource.Inputs.Text("kind") ?? type;
            names.AddRange(RecordsOf(resource).SelectMany(input => PathsIn($"{owner} {input.Key}", input.Value)));
        }

        names.AddRange(
            from resource in await SampleState.Declared
            where resource.Type == ObjectSchema.For<Components.Preflight>().Token
            from setting in resource.Inputs.Require<PreflightSpec>("spec").Immutable
            select $"immutable {setting.Key}: {setting.Value}");

        await Baseline.KeepsNamesAsync("state-names.txt", names.Select(name => ("state", StateFormat.Current, name)));
    }

    /// <summary>One line for each property and each value of an enum in a type.</summary>
    private static IEnumerable<string> PathsIn(string path, Type type)
    {
        if (type.IsArray)
            return PathsIn(path, type.GetElementType()!);
        if (type.IsGenericType)
            return type.GenericTypeArguments.SelectMany(argument => PathsIn(path, argument));
        if (type.IsEnum)
            return Enum.GetValues(type).Cast<object>().Select(value => $"{path} = {SpecJson.Write(value)}");
        if (!type.Namespace!.StartsWith("RedisInfra", StringComparison.Ordinal))
            return [path];
        return PropertiesOf(type).SelectMany(property => PathsIn($"{path}.{property.Name}", property.Type));
    }
}
