using Pulumi.Rpc;

namespace Pulumi.Experimental.Provider;

/// <summary>
/// The base of every provider. Methods that a provider doesn't override throw <see cref="NotImplementedException"/>,
/// which the engine gets as the protocol's "unimplemented".
/// </summary>
public abstract class Provider
{
    public virtual Task<GetSchemaResponse> GetSchema(GetSchemaRequest request, CancellationToken ct) =>
        throw Unsupported(nameof(GetSchema));

    public virtual Task<CheckResponse> CheckConfig(CheckRequest request, CancellationToken ct) =>
        throw Unsupported(nameof(CheckConfig));

    public virtual Task<DiffResponse> DiffConfig(DiffRequest request, CancellationToken ct) =>
        throw Unsupported(nameof(DiffConfig));

    public virtual Task<ConfigureResponse> Configure(ConfigureRequest request, CancellationToken ct) =>
        Task.FromResult(new ConfigureResponse
        {
            AcceptOutputs = true,
            AcceptResources = true,
            AcceptSecrets = true,
            SupportsPreview = true,
        });

    public virtual Task<CreateResponse> Create(CreateRequest request, CancellationToken ct) =>
        throw Unsupported(nameof(Create));

    public virtual Task<ReadResponse> Read(ReadRequest request, CancellationToken ct) =>
        throw Unsupported(nameof(Read));

    public virtual Task<CheckResponse> Check(CheckRequest request, CancellationToken ct) =>
        throw Unsupported(nameof(Check));

    public virtual Task<DiffResponse> Diff(DiffRequest request, CancellationToken ct) =>
        throw Unsupported(nameof(Diff));

    public virtual Task<UpdateResponse> Update(UpdateRequest request, CancellationToken ct) =>
        throw Unsupported(nameof(Update));

    public virtual Task Delete(DeleteRequest request, CancellationToken ct) => throw Unsupported(nameof(Delete));

    public virtual Task<ConstructResponse> Construct(ConstructRequest request, CancellationToken ct) =>
        throw Unsupported(nameof(Construct));

    /// <summary>
    /// Opens a port on loopback, prints it, and answers the engine until that ends or the token is cancelled.
    /// </summary>
    public static Task Serve(
        string[] args, string? version, Func<IEngine, Provider> factory, CancellationToken cancellationToken)
    {
        var engine = new EngineClient(RpcServer.EngineIn(args));
        return RpcServer.RunPluginAsync(
            new ProviderService(factory(engine), version ?? "", engine).AnswerAsync, cancellationToken);
    }

    private NotImplementedException Unsupported(string method) =>
        new($"The method '{method}' is not implemented by {GetType().Name}.");
}
