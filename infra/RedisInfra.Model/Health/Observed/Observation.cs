using System.Collections.Immutable;
using RedisInfra.Contract.Backups;
using RedisInfra.Model.Backups.History;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Placement;

namespace RedisInfra.Model.Health.Observed;

/// <summary>
/// Everything that was read about a deployment at about the same time. Something that isn't listed doesn't exist,
/// unless <see cref="Gaps"/> says that it couldn't be read.
/// </summary>
/// <param name="Time">When the observation began, on the clock of the Kubernetes cluster.</param>
public sealed record Observation(DateTimeOffset Time)
{
    /// <summary>
    /// The declared objects that exist, the Secrets that the deployment's pods mount, and all workloads, CronJobs,
    /// Services and PodDisruptionBudgets of the namespace, as far as the deployment has objects of that kind itself.
    /// </summary>
    public ImmutableArray<ObservedObject> Objects { get; init; } = [];

    /// <summary>All pods of the namespace that haven't ended, whoever they belong to.</summary>
    public ImmutableArray<ObservedPod> Pods { get; init; } = [];

    /// <summary>The nodes of the deployment's pods.</summary>
    public ImmutableArray<ObservedNode> Nodes { get; init; } = [];

    /// <summary>The nodes and zones that the pods could use; null if they weren't listed.</summary>
    public NodeSupply? Supply { get; init; }

    /// <summary>The endpoints of the declared Services.</summary>
    public ImmutableArray<ObservedEndpoint> Endpoints { get; init; } = [];

    /// <summary>The certificates in the Secrets that the deployment's pods mount.</summary>
    public ImmutableArray<ObservedCertificate> Certificates { get; init; } = [];

    /// <summary>The certificates that the pods present to clients; empty if only the objects were read.</summary>
    public ImmutableArray<ServedCertificate> ServedCertificates { get; init; } = [];

    /// <summary>The passwords that come from other people's Secrets, as far as these could be read.</summary>
    public ImmutableArray<ObservedPassword> Passwords { get; init; } = [];

    /// <summary>The hosts to which the bindings send clients with TLS: "orders.prod.svc".</summary>
    public ImmutableArray<string> BindingHosts { get; init; } = [];

    /// <summary>The Jobs of each declared CronJob.</summary>
    public ImmutableArray<JobHistory> Backups { get; init; } = [];

    /// <summary>The restores that haven't finished, each with its summary.</summary>
    public ImmutableArray<(string Name, string Summary)> UnfinishedRestores { get; init; } = [];

    /// <summary>The keys of the declared CronJobs whose Secrets could be read.</summary>
    public ImmutableArray<ObservedBackupKey> BackupKeys { get; init; } = [];

    /// <summary>What the servers say about each other; empty if they weren't asked.</summary>
    public ImmutableArray<ObservedTopology> Topologies { get; init; } = [];

    public ImmutableArray<Gap> Gaps { get; init; } = [];

    /// <summary>The object; null if it doesn't exist, or couldn't be read.</summary>
    public ObservedObject? Find(string kind, string name) =>
        Objects.FirstOrDefault(found => found.Kind == kind && found.Name == name);

    /// <summary>The Jobs of a CronJob; null if it doesn't exist, or couldn't be read.</summary>
    public JobHistory? FindHistory(string cronJob) => Backups.FirstOrDefault(history => history.Name == cronJob);

    /// <summary>The names of the CronJobs that check for held backups, and are known to have no result yet.</summary>
    public IEnumerable<string> FindHoldChecksWithoutResult() => Knows(Kinds.Job)
        ? Backups.Select(backups => FindHistory(BackupLayout.HoldCheckOf(backups.Name))).OfType<JobHistory>()
            .Where(check => !check.HasResult()).Select(check => check.Name)
        : [];

    /// <summary>Whether the named object could be read; without a name, whether the kind could be read.</summary>
    public bool Knows(string kind, string? name = null) =>
        !Gaps.Any(gap => gap.Kind == kind && (gap.Name is null || gap.Name == name));
}

/// <summary>Objects that couldn't be read.</summary>
/// <param name="Name">The name of the object; null for all objects of the kind.</param>
/// <param name="Reason">The API server's error, or why it gave no answer.</param>
public sealed record Gap(string Kind, string? Name, string Reason)
{
    /// <summary>The missing RBAC permission, such as "list on pods"; null if the reason is something else.</summary>
    public string? Permission { get; init; }

    /// <summary>Whether the cluster doesn't have the kind, so that its objects aren't expected either.</summary>
    public bool IsNotServed { get; init; }
}

/// <summary>The encryption key that the next Job of a CronJob would get.</summary>
/// <param name="Secret">The name of its Secret.</param>
/// <param name="Found">The fingerprint of the key in that Secret; null if the Secret has no key.</param>
/// <param name="Required">The fingerprint that the Job requires.</param>
public sealed record ObservedBackupKey(string Secret, string? Found, string Required);

/// <summary>The validity of a certificate in a Secret.</summary>
/// <param name="Key">Its key in the Secret: "tls.crt" or "ca.crt".</param>
public sealed record ObservedCertificate(string Secret, string Key, DateTimeOffset NotBefore, DateTimeOffset NotAfter);

/// <summary>A certificate that the deployment's pods present to their clients.</summary>
/// <param name="Secret">The Secret from which the pods mount it.</param>
/// <param name="DnsNames">The names for which it is valid. They may begin with a wildcard.</param>
public sealed record ServedCertificate(string Secret, ImmutableArray<string> DnsNames)
{
    /// <summary>The Secrets that give clients a CA which hasn't signed the certificate.</summary>
    public ImmutableArray<string> SecretsWithOtherCa { get; init; } = [];
}

/// <summary>An address to which a Service leads.</summary>
/// <param name="Pod">The name of the pod with this address; null if it isn't a pod of the same namespace.</param>
public sealed record ObservedEndpoint(string Service, string Address, string? Pod);
