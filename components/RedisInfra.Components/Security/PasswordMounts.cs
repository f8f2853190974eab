using System.Collections.Immutable;
using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Security;

namespace RedisInfra.Components;

/// <summary>The keys of other people's Secrets that agents mount, so that a new password needs no update.</summary>
internal sealed class PasswordMounts(RedisComponentArgs args, CredentialsContent content)
{
    /// <summary>twemproxy only knows one password.</summary>
    private bool IsMounted => args is IRedisServer;

    /// <summary>The content of <see cref="PasswordSources.File"/>.</summary>
    public Output<string> Sources => Output.All([.. SourcesAt(sentinels: false), .. SourcesAt(sentinels: true)])
        .Apply(sources => Document.Write(new PasswordSources(sources)));

    /// <summary>The volume for the agent of a server or a Sentinel; null if it needs none.</summary>
    public VolumeArgs? VolumeFor(bool isSentinel)
    {
        if (!IsMounted || SourcesAt(isSentinel) is not [_, ..] sources)
            return null;

        var projections = Output.All(sources).Apply(known => known.Select(Project).ToImmutableArray());
        return new VolumeArgs
        {
            Name = PodLayout.Passwords,
            Projected = new ProjectedVolumeSourceArgs
            {
                DefaultMode = PodCredentials.ReadableByGroup,
                Sources = projections,
            },
        };
    }

    /// <summary>The key is optional, so that a pod starts with the passwords of the last update without it.</summary>
    private static VolumeProjectionArgs Project(PasswordSource source) => new()
    {
        Secret = new SecretProjectionArgs
        {
            Name = source.Secret,
            Items = { new KeyToPathArgs { Key = source.Key, Path = source.Path } },
            Optional = true,
        },
    };

    private List<Output<PasswordSource>> SourcesAt(bool sentinels) =>
    [
        .. from user in (sentinels ? content.SentinelUsers : content.Users) ?? []
           let source = user.Password?.Source
           where source is not null
           select Output.Tuple(source.Name, source.Key).Apply(key => new PasswordSource(user.Name, key.Item1, key.Item2)
           {
               Revision = source.Revision ?? "",
               AllowsShort = args.AllowWeakPasswords,
               IsAtSentinels = sentinels,
               IsMounted = IsMounted,
           }),
    ];
}
