using Lab.Tests.Walk;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Stacks.Tests;

/// <summary>Every setting joins the random walk, with values that aren't refused at once.</summary>
public sealed class WalkSettingsTests
{
    private const string Images = """{ "twemproxy": "registry.example/twemproxy:0.5.0" }""";

    private static readonly StackText s_empty = new("config: { 'redis-infra:redis': {} }");

    public static TheoryData<string> Topologies => [.. StackTopology.All.Select(topology => topology.Word)];

    [Theory]
    [MemberData(nameof(Topologies))]
    public void Setting_Always_HasValuesOrAReasonToBeLeftOut(string topology)
    {
        var missing = Setting.AllOf(topology).Where(setting => setting.Values is []).Select(setting => setting.Path);

        Assert.True(!missing.Any(), $"SettingValues.cs lacks {string.Join(", ", missing)}");
    }

    [Fact]
    [Trait("Category", "Default")]
    public async Task Value_Always_IsValidInSomeTopology()
    {
        var refusals = new List<(string Change, string? Refusal)>();
        foreach (var topology in StackTopology.All.Select(topology => topology.Word))
        {
            var steps = new Steps(topology, "prod", new Random(1));
            var settings = Setting.AllOf(topology).Where(setting => !setting.IsDirective).ToList();
            // Some values need many shards.
            var shards = settings.Where(setting => setting.Path.EndsWith("shards", StringComparison.Ordinal));
            var plain = shards.Aggregate(
                steps.Smallest(s_empty), (file, setting) => steps.With(file, setting, setting.Values[^1]));
            foreach (var setting in settings.Where(HasListedValues))
            {
                var withGroup =
                    from outer in settings
                    where setting.Group?.StartsWith(outer.Path, StringComparison.Ordinal) is true
                    from value in outer.Values
                    let file = steps.With(plain, outer, value)
                    where file.Find($"{Steps.Name}.{setting.Group}") is not null
                    select file;
                if ((setting.Group is null ? plain : withGroup.FirstOrDefault()) is not { } before)
                    continue;
                foreach (var value in setting.Values)
                    refusals.Add(($"{setting.Path}: {value}", await ReadAsync(steps.With(before, setting, value))));
            }
        }

        var invalid = refusals.GroupBy(entry => entry.Change, entry => entry.Refusal)
            .Where(change => !change.Contains(null)).Select(change => $"{change.Key}: {change.First()}");
        Assert.True(!invalid.Any(), string.Join('\n', invalid));
    }

    [Theory]
    [MemberData(nameof(Topologies))]
    [Trait("Category", "Default")]
    public async Task DrawFirst_Always_IsValid(string topology)
    {
        var steps = new Steps(topology, "prod", new Random(1));

        for (var round = 0; round < 30; round++)
            Assert.Null(await ReadAsync(steps.DrawFirst(s_empty)));
    }

    private static bool HasListedValues(Setting setting) =>
        SettingValues.Drawn.Any(entry => ReferenceEquals(entry.Values, setting.Values));

    /// <returns>The refusal; null if the file is valid.</returns>
    private static async Task<string?> ReadAsync(StackText file)
    {
        try
        {
            await Stack.ReadAsync(Stack.DeploymentsOf(file.Text), Images);
            return null;
        }
        catch (DiagnosticException refusal)
        {
            return refusal.Message;
        }
    }
}
