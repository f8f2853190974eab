using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.RegularExpressions;
using Pulumi;
using Pulumi.Testing;
using RedisInfra.Model.Cost;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks.Tests;

/// <summary>The numbers in docs/how-to/choose-a-size.md are those that a preview shows.</summary>
[Collection("PULUMI_CONFIG")]
public sealed partial class SizingPageTests
{
    /// <summary>The room that each shard of the example needs.</summary>
    private const long NeededBytes = 1792L << 20;

    /// <summary>The size of each PVC in the example.</summary>
    private const long VolumeGibibytes = 16;

    [Fact]
    public async Task Page_Always_HasTheNumbersOfThePreview()
    {
        var file = Stack.TextFile("../../../docs/how-to/choose-a-size.md");
        var page = File.ReadAllText(file);

        var rooms = new List<(string Memory, long Bytes)>();
        foreach (var memory in MemoryRow().Match(page).Groups["memory"].Captures.Select(cell => cell.Value))
        {
            var cluster = await DeclareAsync($"one: {{ topology: cluster, resources: {{ memory: {memory} }} }}");
            rooms.Add((memory, cluster["one"].Totals.DataBytes!.Value / cluster["one"].Totals.Shards));
        }

        var cells = string.Concat(rooms.Select(room => $" {Amounts.Bytes(room.Bytes)} |"));
        page = RoomRow().Replace(page, $"| room for data |{cells}");
        var chosen = rooms.First(room => room.Bytes >= NeededBytes);
        page = ExampleMemory().Replace(page, chosen.Memory);

        Assert.Contains($"each of 3 shards needs {Amounts.Bytes(NeededBytes)}", page);
        Assert.Contains($"size: {VolumeGibibytes}Gi", page);
        Assert.InRange(MemoryBudget.Files(chosen.Bytes, persists: true), 0, VolumeGibibytes << 30);
        Stack.CheckFile(file, await WithPreviewsAsync(page));
    }

    /// <summary>Writes the preview below each stack. A deployment that an earlier stack has is changed.</summary>
    private static async Task<string> WithPreviewsAsync(string page)
    {
        var deployed = new Dictionary<string, Footprint>();
        var previews = new Queue<string>();
        foreach (Match example in Example().Matches(page))
        {
            var declared = await DeclareAsync(example.Groups["stack"].Value);
            var costs = declared.Select(deployment => new DeploymentCost(
                deployment.Key, new(deployed.GetValueOrDefault(deployment.Key), deployment.Value, Recorded: [])));
            previews.Enqueue(new CostReport(costs).ToText());
            deployed = declared;
        }

        Assert.NotEmpty(previews);
        return Example().Replace(
            page, example => $"```yaml\n{example.Groups["stack"]}```\n\n```text{previews.Dequeue()}```");
    }

    private static async Task<Dictionary<string, Footprint>> DeclareAsync(string yaml)
    {
        var mocks = new FootprintMocks();
        await Deployment.TestAsync(mocks, new TestOptions { IsPreview = true }, async () =>
        {
            foreach (var deployment in await Stack.ReadAsync(Stack.DeploymentsOf(yaml)))
                _ = deployment.Declare().ToList();
        });
        return new(mocks.Footprints);
    }

    [GeneratedRegex(@"^\| `resources.memory` \|( (?<memory>\w+) \|)+", RegexOptions.Multiline)]
    private static partial Regex MemoryRow();

    [GeneratedRegex(@"^\| room for data \|.*", RegexOptions.Multiline)]
    private static partial Regex RoomRow();

    [GeneratedRegex(@"(?<=, memory: )\w+")]
    private static partial Regex ExampleMemory();

    [GeneratedRegex("```yaml\n(?<stack>[^`]*)```\n\n```text\n[^`]*```")]
    private static partial Regex Example();

    private sealed class FootprintMocks : IMocks
    {
        public ConcurrentDictionary<string, Footprint> Footprints { get; } = new();

        public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
        {
            if (args.Inputs.TryGetValue(Footprint.InputName, out var footprint))
            {
                var deployment = args.Name!.Replace("-last-check", "");
                Footprints[deployment] = SpecJson.Read<Footprint>(JsonSerializer.SerializeToNode(footprint));
            }

            return Task.FromResult<(string?, object)>((args.Name, args.Inputs));
        }

        public Task<object> CallAsync(MockCallArgs args) => throw new InvalidOperationException(args.Token);
    }
}
