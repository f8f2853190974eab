using Pulumi.Experimental.Provider;

namespace RedisInfra.StandIns.Plugins.Random;

/// <summary>
/// The random package: values that are created once, kept in the state, and created again when an input changes
/// (https://www.pulumi.com/registry/packages/random/).
/// </summary>
internal sealed class RandomProvider : Provider
{
    public override Task<GetSchemaResponse> GetSchema(GetSchemaRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(ImportSchema.For("random", [Passwords.Type], ["length"]));

    public override Task<CheckResponse> CheckConfig(CheckRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(new CheckResponse { Inputs = request.NewInputs });

    public override Task<DiffResponse> DiffConfig(DiffRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(new DiffResponse { Changes = false });

    public override Task<ConfigureResponse> Configure(ConfigureRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(new ConfigureResponse { AcceptSecrets = true, SupportsPreview = true });

    public override Task<CheckResponse> Check(CheckRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(new CheckResponse
        {
            Inputs = request.NewInputs,
            Failures = [.. Passwords.Check(request.NewInputs).Select(f => new CheckFailure(f.Property, f.Reason))],
        });

    public override Task<DiffResponse> Diff(DiffRequest request, CancellationToken cancellationToken)
    {
        var changed = request.OldInputs.Keys.Union(request.NewInputs.Keys)
            .Where(key => !request.IgnoreChanges.Contains(key)
                && !Properties.SameData(request.OldInputs.GetValueOrDefault(key),
                    request.NewInputs.GetValueOrDefault(key)))
            .Order(StringComparer.Ordinal)
            .ToList();
        return Task.FromResult(new DiffResponse { Changes = changed.Count > 0, Diffs = changed, Replaces = changed });
    }

    public override Task<CreateResponse> Create(CreateRequest request, CancellationToken cancellationToken)
    {
        if (request.Preview)
        {
            // Values that aren't inputs are unknown until they are created.
            return Task.FromResult(new CreateResponse { Id = "", Outputs = request.Inputs });
        }

        return Task.FromResult(new CreateResponse { Id = Passwords.Id, Outputs = Passwords.Create(request.Inputs) });
    }

    public override Task<UpdateResponse> Update(UpdateRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(new UpdateResponse { Outputs = request.OldOutputs });

    public override Task<ReadResponse> Read(ReadRequest request, CancellationToken cancellationToken)
    {
        if (request.Outputs.Count > 0)
        {
            return Task.FromResult(new ReadResponse
            {
                Id = request.Id,
                Inputs = request.Inputs,
                Outputs = request.Outputs,
            });
        }

        // An import: the id that is given is the password itself, as in the official provider.
        var inputs = request.Inputs.Clear().Add("length", new(request.Id.Length));
        return Task.FromResult(
            new ReadResponse { Id = Passwords.Id, Inputs = inputs, Outputs = Passwords.Outputs(inputs, request.Id) });
    }

    public override Task Delete(DeleteRequest request, CancellationToken cancellationToken) => Task.CompletedTask;
}
