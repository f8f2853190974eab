using RedisInfra.Admin.Nodes;
using RedisInfra.Admin.Resp;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Cli.Status;

/// <summary>Reaches members through the API server, by their pods' names.</summary>
internal sealed class PodConnector(KubeClient client, string place) : IMemberConnector
{
    /// <summary>Opens the way to a deployment's pods, with TLS if its servers have it.</summary>
    public static async Task<IMemberConnector> ToAsync(
        KubeClient client, PodPlace place, CancellationToken cancellationToken)
    {
        var reach = new PodConnector(client, place.Namespace);
        if (place.CaSecret is not { } name)
            return reach;
        var secret = await client.GetAsync("v1", "Secret", place.Namespace, name, cancellationToken);
        return new SecureConnector(reach, TlsSettings.Of(new Dictionary<string, string>(secret?.SecretTexts() ?? [])));
    }

    public bool CanReachAnnounced => false;

    public async ValueTask<Stream> ConnectAsync(Member member, CancellationToken cancellationToken)
    {
        try
        {
            return await client.PortForwardAsync(member.Name, member.Port, place, cancellationToken);
        }
        catch (KubeException gone)
        {
            throw new IOException(gone.Message, gone);
        }
    }

    public ValueTask<string?> GossipIpAsync(Member member, CancellationToken cancellationToken) =>
        ValueTask.FromResult<string?>(null);
}
