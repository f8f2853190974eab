using System.Collections.Immutable;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// Static volumes on an NFS server, each with a claim that only this volume can bind. The components of this package
/// create their own from <see cref="RedisStorage.Nfs"/>; use this for other workloads. A pod that uses the claim of a
/// shared export mounts the folder with its name (subPathExpr).
/// </summary>
internal sealed class NfsVolumes : ComponentResource
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:NfsVolumes";

    /// <summary>Declares the volumes <paramref name="name"/>.</summary>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public NfsVolumes(string name, NfsVolumesArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        var accepted = this.Accept(NfsVolumesValidation.Check(name, args), args.Namespace);
        var isUsualCluster = options is null or { Provider: null, Providers.Count: 0, Parent: null };
        var scope = new NfsVolumesScope(
            name, this, accepted, isUsualCluster ? StackCluster.Access : null);
        var pairs = PairsOf(name, args);
        var made = pairs.SelectMany(pair => NfsExport.Of(scope, args.Export, pair)).ToList();

        // The outputs come from the objects' URNs: resources that use them are created after the volumes, and previews
        // can show the values.
        var done = Output.All(made.Select(resource => resource.Urn));
        Claims = done.Apply(_ => pairs.Select(pair => pair.Claim).ToImmutableArray());
        Volumes = Output.Tuple(done, scope.Namespace)
            .Apply(parts => pairs.Select(pair => $"{parts.Item2}-{pair.Volume}").ToImmutableArray());
        Places = Output.All(args.Members.Select(member => NfsExport.Place(args.Export, member)));
        RegisterOutputs();
    }

    /// <summary>The names of the claims, in the order of the members.</summary>
    [Output("claims")]
    public Output<ImmutableArray<string>> Claims { get; private set; }

    /// <summary>The names of the volumes, in the same order. They contain the namespace.</summary>
    [Output("volumes")]
    public Output<ImmutableArray<string>> Volumes { get; private set; }

    /// <summary>The place of each member's files: "server:/path/member".</summary>
    [Output("places")]
    public Output<ImmutableArray<string>> Places { get; private set; }

    private static List<NfsPair> PairsOf(string name, NfsVolumesArgs args)
    {
        var labels = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            [Labels.Instance] = name,
            ["app.kubernetes.io/component"] = "volume",
            ["app.kubernetes.io/managed-by"] = "redisinfra",
        };
        return args.Members.Count == 0
            ? [NfsPair.Shared("", name, labels)]
            : [.. args.Members.Select(member => new NfsPair(
                $"volume-{member}", $"claim-{member}", $"{args.ClaimTemplate}-{member}",
                $"{args.ClaimTemplate}-{member}", labels, labels, member))];
    }
}
