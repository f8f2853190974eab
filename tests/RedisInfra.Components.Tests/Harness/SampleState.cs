using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Components.Tests.Standalone;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>
/// A state with each type and kind of our provider's resources. The folder Samples has such a state of each format.
/// </summary>
internal static class SampleState
{
    /// <summary>What all variants of all topologies declare. Their outputs are only copies of the inputs.</summary>
    public static Task<List<ResourceState>> Declared => field ??= DeclareAsync();

    /// <summary>The state that this version writes.</summary>
    public static Task<List<ResourceState>> Current => field ??= CreateAsync();

    public static async Task<List<ResourceState>> ReadCommittedAsync()
    {
        var folder = Path.Combine(Snapshots.TestFolder, "Samples");
        var own = Path.Combine(folder, $"state-format-{StateFormat.Current}.jsonl");
        await Baseline.RecordMissingAsync(
            own, async path => await File.WriteAllLinesAsync(path, (await Current).Select(Format)));
        Baseline.RequireRecorded(own);
        return [.. Directory.GetFiles(folder, "state-*").SelectMany(File.ReadLines).Select(Parse)];
    }

    public static IEnumerable<(string Name, Type Type)> PropertiesOf(Type record) =>
        SpecJson.Options.GetTypeInfo(record).Properties.Select(property => (property.Name, property.PropertyType));

    public static Dictionary<string, Type> RecordsOf(ResourceState resource)
    {
        var schema = ObjectSchema.Find(resource.Type)!;
        var types = InputRecords.TypesIn(schema, resource.Inputs);
        return types.IntersectBy(schema.Inputs, input => input.Key).ToDictionary();
    }

    private static async Task<List<ResourceState>> CreateAsync()
    {
        List<ResourceState> deployed = [];
        foreach (var topology in Stacks.StackTopology.All)
        {
            var stack = await FakeStack.DeployAsync(topology.Word);
            deployed.AddRange(stack.State.Values.Where(IsOurs));
        }

        // The fake cluster can't run every resource, so the others are added as they are declared.
        var all = deployed.Concat(await Declared);
        return [.. all.DistinctBy(resource => (resource.Type, resource.Inputs.Text("kind")))];
    }

    private static async Task<List<ResourceState>> DeclareAsync()
    {
        var takeover = new RedisStandaloneArgs { Takeover = new() { Service = "old" }, ServiceAliases = ["old"] };
        List<ClusterRun> runs =
        [
            await ServerRun.OfAsync(takeover),
            await ServerRun.OfAsync(new() { Tls = new(), Backups = Backups.ArgsTests.Usual() }),
            await ServerRun.OfAsync(new() { Tls = new() { Issuer = "company" } }),
        ];
        foreach (var (_, variants, runAsync) in ManifestTests.Topologies)
        {
            foreach (var variant in variants)
                runs.Add(await runAsync((string)variant[0]));
        }

        var resources =
            from run in runs
            from request in run.Mocks.Requests.OrderBy(request => request.Name)
            let inputs = StateFormat.Stamp(ProviderMocks.ToBag(request.Inputs))
            select new ResourceState(ProviderMocks.UrnOf(request), inputs, inputs);
        return [.. resources.Where(IsOurs)];
    }

    private static bool IsOurs(ResourceState resource) =>
        resource.Type.StartsWith("redisinfra:", StringComparison.Ordinal) && resource.Inputs.ContainsKey("spec");

    /// <summary>Outputs that are copies of inputs are left out.</summary>
    private static string Format(ResourceState resource) => JsonSerializer.Serialize(new
    {
        urn = $"{resource.Urn}",
        inputs = ProviderMocks.ToPlain(new(resource.Inputs)),
        outputs = ProviderMocks.ToPlain(new(resource.Outputs.RemoveRange(resource.Inputs.Keys))),
    });

    private static ResourceState Parse(string line)
    {
        var json = JsonNode.Parse(line)!;
        var inputs = ProviderMocks.ToBag(json["inputs"]!);
        return new(new($"{json["urn"]}"), inputs, inputs.SetItems(ProviderMocks.ToBag(json["outputs"]!)));
    }
}
