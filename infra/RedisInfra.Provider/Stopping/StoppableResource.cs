using System.Text.RegularExpressions;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Stopping;

/// <summary>
/// Wraps a resource that needs running servers. While the deployment is stopped, the resource stays in the state and
/// does nothing. Changes that it would have to act on are refused, because the state would record them as done.
/// </summary>
internal sealed partial class StoppableResource(StopBehavior behavior, IResource inner) : IResource
{
    private const string StateOutput = "state";

    public ObjectSchema Schema => inner.Schema;

    /// <summary>Wraps a resource if it needs running servers, and returns any other resource as it is.</summary>
    public static IResource Wrap(IResource resource) =>
        StopBehavior.For(resource.Schema) is { } found ? new StoppableResource(found, resource) : resource;

    public async Task<CheckResponse> CheckAsync(CheckRequest request, CancellationToken cancellationToken)
    {
        var response = await inner.CheckAsync(request, cancellationToken);
        var phase = StopPhases.Between(request.OldInputs, request.NewInputs);
        if (request.OldInputs.IsEmpty || !behavior.FixedIn.Contains(phase))
            return response;

        // The checked inputs count, because the check of a cluster's Drain assigns the members to shards.
        var changes = FindChanges(request.OldInputs, PropertyBag.Empty.AddRange(response.Inputs!));
        if (changes.Count == 0)
            return response;

        var when = phase == StopPhase.Stopped ? "while the deployment is declared as stopped" : "with the start";
        var refusal = StopErrors.NeedsServers.At(
            NameOf(request.Urn), $"These settings can't change {when}: {Amounts.List(changes)}.");
        response.Failures = [new CheckFailure("", $"{refusal}"), .. response.Failures ?? []];
        return response;
    }

    public DiffResponse Diff(DiffRequest request) => inner.Diff(request);

    public async Task<CreateResponse> CreateAsync(CreateRequest request, CancellationToken cancellationToken)
    {
        if (!behavior.IsIdle(StopPhases.Between(PropertyBag.Empty, request.Inputs), request.Preview))
            return await inner.CreateAsync(request, cancellationToken);

        if (behavior.WorkToFinish is not null)
        {
            throw new DiagnosticException(StopErrors.Unfinished.At(
                NameOf(request.Urn), "Servers or a restore can't be added while the deployment is stopped."));
        }

        // After an interrupted stop, a refresh finds no pods, and removes the Topology from the state.
        return new CreateResponse { Id = NameOf(request.Urn), Outputs = OutputsOf(request.Inputs, PropertyBag.Empty) };
    }

    public async Task<UpdateResponse> UpdateAsync(UpdateRequest request, CancellationToken cancellationToken)
    {
        var phase = StopPhases.Between(request.OldOutputs, request.NewInputs);
        if (!behavior.IsIdle(phase, request.Preview))
            return await inner.UpdateAsync(request, cancellationToken);

        if (phase == StopPhase.Stopped)
            await RefuseUnfinishedWorkAsync(request, cancellationToken);
        return new UpdateResponse { Outputs = OutputsOf(request.NewInputs, request.OldOutputs) };
    }

    public async Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken)
    {
        if (!request.Outputs.IsStopped())
            return await inner.ReadAsync(request, cancellationToken);
        return new ReadResponse { Id = request.Id, Inputs = request.Inputs, Outputs = request.Outputs };
    }

    public Task DeleteAsync(DeleteRequest request, CancellationToken cancellationToken) =>
        inner.DeleteAsync(request, cancellationToken);

    public async Task<bool> HasDriftedAsync(DiffRequest request, CancellationToken cancellationToken) =>
        !request.NewInputs.IsStopped() && await inner.HasDriftedAsync(request, cancellationToken);

    private async Task RefuseUnfinishedWorkAsync(UpdateRequest request, CancellationToken cancellationToken)
    {
        if (behavior.WorkToFinish is not { } work)
            return;

        var unchanged = new DiffRequest(
            request.Urn, request.Id, request.OldOutputs, request.NewInputs, [], request.NewInputs);
        if (await inner.HasDriftedAsync(unchanged, cancellationToken))
            throw new DiagnosticException(StopErrors.Unfinished.At(NameOf(request.Urn), $"{work} isn't finished."));
    }

    /// <summary>The new inputs, and the other outputs as they were while the servers ran.</summary>
    private Dictionary<string, PropertyValue> OutputsOf(PropertyBag inputs, PropertyBag oldOutputs)
    {
        var outputs = new Dictionary<string, PropertyValue>(oldOutputs.RemoveRange(Schema.Inputs).SetItems(inputs));
        foreach (var name in Schema.Secrets.Where(inputs.ContainsKey))
            outputs[name] = inputs[name].WithSecret(true);
        if (Schema.Outputs.Contains(StateOutput))
            outputs[StateOutput] = new(inputs.IsStopped() ? "stopped" : "ok");
        return outputs;
    }

    /// <summary>The names of the fixed settings that differ. The update compares what a preview doesn't know.</summary>
    private List<string> FindChanges(PropertyBag old, PropertyBag declared)
    {
        if (FixedSettingsIn(old) is not { } before || FixedSettingsIn(declared) is not { } after)
            return [];
        var unknown = after.Where(setting => PropertyValues.HasUnknown(setting.Value)).Select(setting => setting.Key);
        return [.. PropertyValues.Changes(before, after).Except(unknown)];
    }

    /// <summary>The spec, and what decides the addresses by which servers have saved their peers.</summary>
    private PropertyBag? FixedSettingsIn(PropertyBag inputs)
    {
        // Reading the record gives it the defaults of properties that the version in the state didn't have.
        var record = inputs.Read(SpecJson.InputName, InputRecords.SpecTypeOf(Schema, inputs));
        if (!InputValues.Write(record).TryGetMap(out var spec))
            return null;

        // All patches of a version read the same files, and a new RedisInfra may have another patch as its default.
        if (spec.Text("image") is { } image)
            spec = spec.SetItem("image", new(PatchNumber().Replace(image, "")));

        var hasTls = inputs.Find("kubernetes") is { } kubernetes
            && kubernetes.TryGetMap(out var target)
            && target.Find("caSecret") is not null;
        return spec.RemoveRange(["allowDataLoss", "subject"])
            .SetItem("clusterDomain", inputs.Find("domain") ?? PropertyValue.Null)
            .SetItem("tls", new(hasTls));
    }

    private static string NameOf(Urn urn) => urn.ToString().Split("::")[^1];

    /// <summary>The ".2" in "redis:8.8.2-alpine".</summary>
    [GeneratedRegex(@"(?<=:\d+\.\d+)\.\d+")]
    private static partial Regex PatchNumber();
}
