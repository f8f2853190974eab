using System.Collections.Immutable;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;

namespace Pulumi.Rpc;

/// <summary>Passes the engine's calls to a provider.</summary>
internal sealed class ProviderService(Provider provider, string version, IEngine engine)
{
    private const string NotReadyType = "type.googleapis.com/pulumirpc.ErrorResourceInitFailed";
    private readonly CancellationTokenSource _cancelled = new();

    public async Task<IMessage?> AnswerAsync(string method, byte[] call, CancellationToken cancellationToken)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(_cancelled.Token, cancellationToken);
        var token = ended.Token;
        try
        {
            return method switch
            {
                "GetPluginInfo" => new VersionReply { Version = version },
                "GetSchema" => await SchemaAsync(Frames.Read<SchemaCall>(call), token),
                "CheckConfig" => ToReply(await provider.CheckConfig(ToRequest(Frames.Read<CheckCall>(call)), token)),
                "DiffConfig" => ToReply(await provider.DiffConfig(ToRequest(Frames.Read<DiffCall>(call)), token)),
                "Configure" => await ConfigureAsync(Frames.Read<ConfigureCall>(call), token),
                "Check" => ToReply(await provider.Check(ToRequest(Frames.Read<CheckCall>(call)), token)),
                "Diff" => ToReply(await provider.Diff(ToRequest(Frames.Read<DiffCall>(call)), token)),
                "Create" => await CreateAsync(Frames.Read<CreateCall>(call), token),
                "Read" => await ReadAsync(Frames.Read<ReadCall>(call), token),
                "Update" => await UpdateAsync(Frames.Read<UpdateCall>(call), token),
                "Delete" => await DeleteAsync(Frames.Read<DeleteCall>(call), token),
                "Construct" => await Construction.RunAsync(provider, engine, Frames.Read<ConstructCall>(call), token),
                "Cancel" => await CancelAsync(),
                _ => null,
            };
        }
        catch (ResourceInitException e)
        {
            var value = new NotReady { Id = e.Id, Outputs = e.Outputs.ToWire(), Reasons = { e.Reasons } };
            throw new RpcException(RpcStatus.Unknown, e.Message, new() { Type = NotReadyType, Value = value });
        }
    }

    /// <summary>Cancels running and later calls. The engine waits for their answers, then ends the process.</summary>
    private async Task<Empty> CancelAsync()
    {
        await _cancelled.CancelAsync();
        return new();
    }

    private async Task<SchemaReply> SchemaAsync(SchemaCall call, CancellationToken token) =>
        new() { Json = (await provider.GetSchema(new(call.Format, null, null), token)).Schema ?? "" };

    private async Task<ConfigureReply> ConfigureAsync(ConfigureCall call, CancellationToken token)
    {
        var response = await provider.Configure(new(
            call.Variables.ToImmutableDictionary(), call.Settings.ToBag(), call.AcceptsSecrets, call.AcceptsReferences,
            call.SendsOldInputs, call.SendsOldInputsToDelete), token);
        return new()
        {
            AcceptsSecrets = response.AcceptSecrets,
            AcceptsReferences = response.AcceptResources,
            AcceptsOutputs = response.AcceptOutputs,
            Previews = response.SupportsPreview,
        };
    }

    private async Task<CreateReply> CreateAsync(CreateCall call, CancellationToken token)
    {
        var response = await provider.Create(
            new(new(call.Urn), call.Inputs.ToBag(), TimeSpan.FromSeconds(call.Seconds), call.Preview), token);
        return new() { Id = response.Id ?? "", Outputs = response.Outputs.ToWire() };
    }

    private async Task<ReadReply> ReadAsync(ReadCall call, CancellationToken token)
    {
        var read = await provider.Read(new(new(call.Urn), call.Id, call.Outputs.ToBag(), call.Inputs.ToBag()), token);
        return new() { Id = read.Id ?? "", Outputs = read.Outputs.ToWire(), Inputs = read.Inputs.ToWire() };
    }

    private async Task<UpdateReply> UpdateAsync(UpdateCall call, CancellationToken token)
    {
        var response = await provider.Update(new(
            new(call.Urn), call.Id, call.OldOutputs.ToBag(), call.Inputs.ToBag(), TimeSpan.FromSeconds(call.Seconds),
            [.. call.IgnoreChanges], call.Preview, call.OldInputs.ToBag()), token);
        return new() { Outputs = response.Outputs.ToWire() };
    }

    private async Task<Empty> DeleteAsync(DeleteCall call, CancellationToken token)
    {
        await provider.Delete(new(
            new(call.Urn), call.Id, call.OldOutputs.ToBag(), TimeSpan.FromSeconds(call.Seconds),
            call.OldInputs.ToBag()), token);
        return new();
    }

    private static CheckRequest ToRequest(CheckCall call) =>
        new(new(call.Urn), call.OldInputs.ToBag(), call.Inputs.ToBag(), [.. call.Seed.Span]);

    private static DiffRequest ToRequest(DiffCall call) => new(
        new(call.Urn), call.Id, call.OldOutputs.ToBag(), call.Inputs.ToBag(), [.. call.IgnoreChanges],
        call.OldInputs.ToBag());

    private static CheckReply ToReply(CheckResponse response) => new()
    {
        Inputs = response.Inputs.ToWire(),
        Objections =
        {
            response.Failures?.Select(f => new Objection { Property = f.Property, Reason = f.Reason }) ?? [],
        },
    };

    private static DiffReply ToReply(DiffResponse response) => new()
    {
        Verdict = response.Changes switch
        {
            null => DiffReply.Types.Verdict.Unknown,
            false => DiffReply.Types.Verdict.Same,
            true => DiffReply.Types.Verdict.Changed,
        },
        Replacing = { response.Replaces ?? [] },
        Stable = { response.Stables ?? [] },
        Changed = { response.Diffs ?? [] },
        DeleteFirst = response.DeleteBeforeReplace,
        HasDetails = response.HasDetailedDiff,
        Details =
        {
            response.DetailedDiff?.ToDictionary(
                d => d.Key, d => new PathChange { Kind = (int)d.Value.Kind, OfInput = d.Value.InputDiff }) ?? [],
        },
    };
}
