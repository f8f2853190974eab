using RedisInfra.Admin.Takeover;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Takeover;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Takeover;

namespace RedisInfra.Cli.Deployed;

/// <summary>The takeover of a deployment in a stack's state. The state must have been exported with secrets.</summary>
internal sealed class DeployedTakeover(TakeoverInputs inputs, PodLocation location)
{
    /// <summary>This resource is created before the servers, and deleted after them.</summary>
    private const string ResourceType = "redisinfra:index:DataImportCheck";

    public TakeoverRequest Request => inputs.Request;

    public PodLocation Location => location;

    public static bool IsIn(StateResource resource) =>
        resource.Type == ResourceType && (string?)resource.Inputs["kind"] == TakeoverSpec.Kind;

    /// <summary>Reads the takeover from its DataImportCheck; null for other resources.</summary>
    public static DeployedTakeover? From(StateResource resource, PodLocation? location)
    {
        if (!IsIn(resource) || location is null)
            return null;
        InputValues.Write(resource.Inputs).TryGetMap(out var bag);
        return new(new(new(bag!, bag!)), location);
    }

    /// <summary>The servers, the Services and the record. A site must read the record before it writes one.</summary>
    public ITakeoverSite SiteIn(KubeClient client) => new KubernetesSite(client, inputs, TimeProvider.System);

    /// <exception cref="IOException">Kubernetes has refused a request, or gave no answer.</exception>
    public async Task<TakeoverProgress> ReadProgressAsync(CancellationToken cancellationToken)
    {
        await using var client = await location.ConnectAsync(cancellationToken);
        var run = new TakeoverRun(SiteIn(client), Request, TimeProvider.System);
        return await run.ReadProgressAsync(cancellationToken);
    }
}
