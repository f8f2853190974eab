using System.Collections.Immutable;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Testing;
using RedisInfra.Provider;
using RedisInfra.Provider.Removal;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using PropertyBag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>A resource as its last update has left it.</summary>
internal sealed record ResourceState(Urn Urn, PropertyBag Inputs, PropertyBag Outputs)
{
    public string Type => $"{Urn}".Split("::")[2];
}

/// <summary>
/// Passes the resources of one run to the real provider. The SDK registers a resource after its dependencies, so no
/// engine is needed. Nothing is replaced or deleted here, and no input is unknown.
/// </summary>
internal sealed class ProviderMocks(FakeStack stack, RedisInfraProvider provider, bool isPreview) : IMocks
{
    private readonly Lock _lock = new();
    private Task _lastStep = Task.CompletedTask;

    /// <summary>Resources take turns, so a run does nothing after its first failure.</summary>
    public Task<(string? id, object state)> NewResourceAsync(MockResourceArgs args)
    {
        lock (_lock)
        {
            var step = RegisterAfterAsync(_lastStep, args);
            _lastStep = step;
            return step;
        }
    }

    public Task<object> CallAsync(MockCallArgs args) => throw new NotSupportedException(args.Token);

    private async Task<(string?, object)> RegisterAfterAsync(Task previous, MockResourceArgs args)
    {
        await previous.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        var (id, state) = await new RecordingMocks { Generate = stack.Generate }.NewResourceAsync(args);
        var outputs = ToBag(state);
        try
        {
            if (args.Type!.StartsWith("kubernetes:", StringComparison.Ordinal))
                outputs = ApplyManifest(args);
            else if (args.Inputs.ContainsKey("spec"))
                outputs = outputs.SetItems(await CallProviderAsync(args));
        }
        catch (DiagnosticException refusal)
        {
            throw new RunException(refusal.Message);
        }

        return (id, ToPlain(new(outputs))!);
    }

    /// <summary>Every object is applied again, as in an update with a refresh.</summary>
    private PropertyBag ApplyManifest(MockResourceArgs args)
    {
        var manifest = FakeKubernetes.ToJson(args.Inputs);
        if (args.Type == "kubernetes:apps/v1:StatefulSet")
            stack.Transform?.Invoke(manifest["spec"]!["template"]!);
        if (!isPreview)
        {
            stack.Servers.Apply(manifest);
            stack.State[KeyOf(args)] = new(UrnOf(args), ToBag(manifest), []);
        }

        if (stack.Cluster.Objects.TryGetValue(FakeKubernetes.KeyOf(manifest), out var stored))
            manifest["metadata"]!["uid"] = (string?)stored["metadata"]!["uid"];
        return ToBag(manifest);
    }

    /// <returns>The outputs that are known.</returns>
    private async Task<PropertyBag> CallProviderAsync(MockResourceArgs args)
    {
        var urn = UrnOf(args);
        var old = stack.State.GetValueOrDefault(KeyOf(args));
        if (stack.Target is not null && args.Type != $"redisinfra:index:{stack.Target}")
            return old?.Outputs ?? [];

        var check = await provider.Check(new(urn, old?.Inputs ?? [], ToBag(args.Inputs), []), default);
        if (check.Failures is [_, ..] failures)
            throw new RunException(string.Join('\n', failures.Select(failure => failure.Reason)));

        var inputs = check.Inputs!.ToImmutableDictionary();
        var needsRealServers = args.Type is "redisinfra:index:Drain" or "redisinfra:index:Topology";
        var outputs = needsRealServers ? inputs : await CreateOrUpdateAsync(urn, old, inputs);
        if (args.Type is "redisinfra:index:Drain" && !isPreview && stack.Drains)
            await ReleaseLeavingAsync(old?.Inputs ?? inputs, inputs);
        var known = outputs!.Where(output => !output.Value.IsComputed).ToImmutableDictionary();
        if (!isPreview)
            stack.State[KeyOf(args)] = new(urn, inputs, known);
        return known;
    }

    private Task ReleaseLeavingAsync(PropertyBag old, PropertyBag inputs)
    {
        var leaving = PodsIn(old).Except(PodsIn(inputs)).Select(pod => $"{pod}");
        var keeper = new PvcKeeper(stack.Cluster.Environment(), new EngineLog(new FakeEngine()));
        return keeper.ReleaseAsync(KubernetesSettings.In(inputs)!, [.. leaving], default);

        static ImmutableArray<object> PodsIn(PropertyBag bag) =>
            RecordingMocks.SafePods(bag.ToImmutableDictionary(input => input.Key, input => ToPlain(input.Value)!));
    }

    private async Task<IDictionary<string, PropertyValue>?> CreateOrUpdateAsync(
        Urn urn, ResourceState? old, PropertyBag inputs)
    {
        if (old is null)
            return (await provider.Create(new(urn, inputs, TimeSpan.Zero, isPreview), default)).Outputs;

        var diff = await provider.Diff(new(urn, "id", old.Outputs, inputs, [], old.Inputs), default);
        if (diff.Changes is false)
            return old.Outputs;

        stack.Updated.Add(urn);
        var update = await provider.Update(
            new(urn, "id", old.Outputs, inputs, TimeSpan.Zero, [], isPreview, old.Inputs), default);
        return update.Outputs;
    }

    /// <summary>The name, or the URN if a resource of another type already has that name.</summary>
    private string KeyOf(MockResourceArgs args)
    {
        var isTaken = stack.State.TryGetValue(args.Name!, out var other) && other.Type != args.Type;
        return isTaken ? $"{UrnOf(args)}" : args.Name!;
    }

    public static Urn UrnOf(MockResourceArgs args) => new($"urn:pulumi:dev::shop::{args.Type}::{args.Name}");

    public static PropertyBag ToBag(object map)
    {
        Assert.True(InputValues.Write(FakeKubernetes.ToJson(map)).TryGetMap(out var bag));
        return bag;
    }

    public static object? ToPlain(PropertyValue value) => value.Match<object?>(
        () => null,
        flag => flag,
        number => number,
        text => text,
        items => items.Select(ToPlain).ToImmutableArray(),
        map => map.ToImmutableDictionary(entry => entry.Key, entry => ToPlain(entry.Value)),
        asset => asset,
        archive => archive,
        resource => resource,
        () => null);
}
