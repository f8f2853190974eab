using Pulumi.Experimental.Provider;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>Reads an object for refresh and import.</summary>
internal sealed class ObjectReader(ICluster cluster)
{
    public async Task<ReadResponse> ReadAsync(ReadRequest request, CancellationToken cancellationToken)
    {
        var known = request.Inputs.IsEmpty ? request.Outputs : request.Inputs;
        var target = (known.IsEmpty ? OfToken(request.Type) : ObjectRef.Of(known)).WithId(request.Id);
        var gone = new ReadResponse { Id = "", Inputs = Bag.Empty, Outputs = Bag.Empty };
        if (await cluster.LocateAsync(target, cancellationToken) is not { } served)
            return gone;
        try
        {
            if (await cluster.GetAsync(served, cancellationToken) is not { } live)
                return gone;
            var present = PropertyJson.ToBag(live);
            // Outputs without a uid aren't the server's: its creation was interrupted. Then nothing tells a value that
            // the server has reworded from a change, which might replace the object.
            var inputs = request.Inputs.IsEmpty ? Drift.Imported(present)
                : ObjectName.Metadata(request.Outputs).Text("uid") is null ? request.Inputs
                : Drift.Inputs(request.Inputs, request.Outputs, present);
            inputs = SecretMarks.Mark(inputs, SecretMarks.Mark(inputs, request.Inputs));
            var manager = FieldManagers.Of(request.Urn, request.Inputs, request.Outputs);
            return new ReadResponse
            {
                Id = served.Id,
                Inputs = inputs,
                Outputs = Checkpoint.Outputs(live, inputs, manager),
            };
        }
        catch (ClusterException e)
        {
            throw new PluginException(Messages.Refused(target, "read", e));
        }
    }

    /// <summary>
    /// Reads the kind of an import from a type such as "kubernetes:apps/v1:StatefulSet" or "kubernetes:core/v1:Secret".
    /// </summary>
    private static ObjectRef OfToken(string token)
    {
        var parts = token.Split(':');
        var apiVersion = parts[1].StartsWith("core/", StringComparison.Ordinal) ? parts[1]["core/".Length..] : parts[1];
        return new(apiVersion, parts[2], null, "");
    }
}
