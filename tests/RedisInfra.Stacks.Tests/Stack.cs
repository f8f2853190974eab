using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Pulumi;
using RedisInfra.Redis.Diagnostics;
using YamlDotNet.Serialization;

namespace RedisInfra.Stacks.Tests;

/// <summary>Reads stack files for tests.</summary>
internal static class Stack
{
    /// <summary>Also checks that an editor would show no error in a file that the reader accepts.</summary>
    public static async Task<ImmutableArray<StackDeployment>> ReadAsync(string? redis, string? images = null)
    {
        var deployments = await StackFile.ReadAsync("dev", new RawConfig(Json(redis), Json(images)));
        Assert.Empty(Editor.FindErrors(
            $$"""{ "config": { "redis-infra:redis": {{redis}}, "redis-infra:images": {{images ?? "{}"}} } }"""));
        return deployments;
    }

    /// <summary>The arguments of the only deployment.</summary>
    public static async Task<T> ArgsAsync<T>(string redis, string? images = null) where T : ResourceArgs =>
        Assert.IsType<T>(Assert.Single(await ReadAsync(redis, images)).Args);

    /// <summary>The arguments of a deployment in one of the scenarios' files, <c>examples/stacks</c>.</summary>
    public static async Task<T> ScenarioAsync<T>(string scenario, string? images = null) where T : ResourceArgs
    {
        var file = TextFile($"../../../examples/stacks/Pulumi.{scenario}.yaml");
        var deployments = await ReadAsync(DeploymentsOf(File.ReadAllText(file)), images);
        return deployments.Select(deployment => deployment.Args).OfType<T>().Last();
    }

    /// <summary>The deployments as JSON. The YAML is a whole stack file, or only its deployments.</summary>
    public static string DeploymentsOf(string yaml)
    {
        var value = Parse(yaml);
        foreach (var key in new[] { "config", "redis-infra:redis" })
            value = ((Dictionary<object, object>)value).GetValueOrDefault(key, value);
        return JsonSerializer.Serialize(Plain(value));
    }

    public static string JsonOf(string yaml) => JsonSerializer.Serialize(Plain(Parse(yaml)));

    /// <summary>Everything that is wrong with <c>Texts/NAME.json</c> is <c>Texts/NAME.txt</c>.</summary>
    public static async Task CheckRefusalAsync(string name) =>
        CheckText(name, (await Assert.ThrowsAsync<DiagnosticException>(() => ReadAsync(TextOf(name)))).Message);

    public static string TextOf(string name) => File.ReadAllText(TextFile(name + ".json"));

    public static void CheckText(string name, string text) => CheckFile(TextFile(name + ".txt"), text + "\n");

    /// <summary>Whether a file is what it should be; UPDATE_SNAPSHOTS=1 makes it so.</summary>
    public static void CheckFile(string file, string text)
    {
        if (Environment.GetEnvironmentVariable("UPDATE_SNAPSHOTS") == "1")
            File.WriteAllText(file, text);
        Assert.Equal(File.ReadAllText(file), text);
    }

    public static string TextFile(string name, [CallerFilePath] string here = "") =>
        Path.Combine(Path.GetDirectoryName(here)!, "Texts", name);

    private static JsonElement? Json(string? text) =>
        text is null ? null : JsonSerializer.Deserialize<JsonElement>(text);

    private static object Parse(string yaml) =>
        new DeserializerBuilder().WithAttemptingUnquotedStringTypeDeserialization().Build().Deserialize<object>(yaml);

    private static object? Plain(object? value) => value switch
    {
        IDictionary<object, object> map => map.ToDictionary(entry => (string)entry.Key, entry => Plain(entry.Value)),
        IList<object> list => list.Select(Plain).ToList(),
        _ => value,
    };
}
