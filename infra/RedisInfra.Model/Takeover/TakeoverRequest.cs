using RedisInfra.Model.Security;

namespace RedisInfra.Model.Takeover;

/// <summary>A declared takeover, without its passwords. The arguments of the components describe each part.</summary>
/// <param name="Namespace">The namespace of the source.</param>
public sealed record TakeoverRequest(string Namespace)
{
    /// <summary>The longest pause unless another one is declared.</summary>
    public static readonly TimeSpan UsualPause = TimeSpan.FromSeconds(2);

    /// <summary>A Service that leads to the servers or their Sentinels.</summary>
    public string? Service { get; set; }

    /// <summary>Addresses of servers or Sentinels: "host:port".</summary>
    public IReadOnlyList<string> Nodes { get; set; } = [];

    /// <summary>The path of a nutcracker.yml.</summary>
    public string? NutcrackerFile { get; set; }

    /// <summary>The name of another deployment of RedisInfra.</summary>
    public string? Deployment { get; set; }

    /// <summary>The pool, if the file or the deployment has several.</summary>
    public string? Pool { get; set; }

    /// <summary>The name of the master, if the Sentinels watch several.</summary>
    public string? MasterName { get; set; }

    /// <summary>The ACL user; null for the default user.</summary>
    public string? User { get; set; }

    /// <summary>Whether the source uses TLS.</summary>
    public bool Tls { get; set; }

    /// <summary>The Secret with the source's CA.</summary>
    public string? TlsSecret { get; set; }

    /// <summary>Whether keys are only copied and compared.</summary>
    public bool Rehearse { get; set; }

    /// <summary>Whether the user has stopped all writers.</summary>
    public bool WritersStopped { get; set; }

    /// <summary>Whether the user accepts that clients must change.</summary>
    public bool AllowClientChanges { get; set; }

    /// <summary>The codes that allow switching a Service away from servers with newer writes.</summary>
    public string AllowDataLoss { get; set; } = "";

    /// <summary>The longest time for which writers may wait.</summary>
    public TimeSpan MaxPause { get; set; } = UsualPause;

    /// <summary>
    /// The part of the pause that is for copying keys. The rest is for saving the takeover's record and switching the
    /// Services.
    /// </summary>
    public TimeSpan CopyTime => MaxPause / 2;

    /// <summary>The deployment that gets the keys.</summary>
    public TakeoverTarget Target { get; set; } = new();

    /// <summary>The source, if it is a deployment of RedisInfra.</summary>
    public Predecessor? Predecessor => Deployment is null ? null : new(Namespace, Deployment);

    /// <summary>The source in messages. Two requests with the same text mean the same source.</summary>
    public string Source => Pool is null ? Servers : $"{Servers}, pool {Pool}";

    private string Servers => this switch
    {
        { Service: not null } => $"the Service {Namespace}/{Service}",
        { Deployment: not null } => $"the deployment {Namespace}/{Deployment}",
        { NutcrackerFile: not null } => $"the servers of {NutcrackerFile}",
        _ => string.Join(", ", Nodes.Order(StringComparer.Ordinal)),
    };
}
