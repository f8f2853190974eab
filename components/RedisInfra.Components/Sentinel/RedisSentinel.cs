using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>
/// A master with replicas, Sentinels that promote a replica when the master fails, and proxies with Services for writes
/// and reads, so that clients need no support for Sentinel. Members find their master by themselves, even after all of
/// them were unavailable. The outputs are known when everything works.
/// </summary>
public sealed class RedisSentinel : RedisComponent
{
    /// <summary>The token of the component.</summary>
    public const string Token = "redisinfra:index:RedisSentinel";

    /// <summary>
    /// Declares the deployment <paramref name="name"/>, which is also the name of the Service for writes.
    /// </summary>
    /// <exception cref="ResourceException">Arguments break rules. The message contains all findings, and no object is
    /// declared.</exception>
    public RedisSentinel(string name, RedisSentinelArgs args, ComponentResourceOptions? options = null)
        : base(Token, name, args, options)
    {
        var (accepted, access) = this.Accept(RedisSentinelValidation.Check(name, args), args, options);
        var spec = RedisSentinelSpec.From(name, args);
        this.Warn(SentinelSecurity.WarnOfAttacks(args, RedisSentinelValidation.Warn(spec)));

        var scope = new RedisSentinelScope(this, args, spec, RedisSentinelLayout.From(spec), accepted, access);
        scope = args.First is null
            ? scope with { First = RedisSentinelPreflight.Create(scope, options) }
            : scope with { First = args.First, Declared = options!.Parent! };
        var external = SentinelExternal.Create(scope);
        var users = SentinelUsers.Create(scope, external);
        scope = scope with { Credentials = users.Credentials };
        var account = PodBuilder.Account(scope, args.Pod, Labels.Create(name, "account"));
        SentinelServices.Protect(scope);
        scope = scope with { AgentSecret = AgentFiles.Declare(scope) };
        var takeover = SentinelServices.Takeover(scope);
        scope = takeover.After(scope);
        (scope, var restore, var backups) = ServerBackups.Create(
            scope, args, BackupTopology.Sentinel,
            scope.Domain.Apply(domain => scope.Layout.MemberPods.Select(pod => (name, $"{pod}.{domain}"))));
        var topology = Servers(scope, account);
        var filled = restore?.Run(topology) ?? topology;
        var services = new List<Service> { SentinelServices.Sentinels(scope, filled) };
        if (args.Proxy is { } proxy)
        {
            // The proxies depend on everything else, because they are only ready when they find a working member.
            var proxies = SentinelProxies.Workload(scope, proxy, account, filled);
            services.Add(SentinelServices.Write(scope, proxy.WriteService, proxies));
            services.Add(SentinelServices.Read(scope, proxy.ReadService, proxies));
        }

        var served = takeover.Run([.. services]);
        backups?.Schedule();
        if (args.Monitoring is { } monitoring)
            MonitoringWatch.Declare(scope, args, monitoring, SentinelMonitoring.MonitoringSpec(scope), topology);

        State = topology.State;
        SetOutputs(scope, users, external, served);
        ClusterChecks.Last(scope);
        RegisterOutputs();
    }

    /// <summary>The address for reads: "host:port". Without proxies, the address of the Sentinels.</summary>
    [Output("readEndpoint")]
    public Output<string> ReadEndpoint { get; private set; }

    /// <summary>The address of the Sentinels, for clients that support Sentinel: "host:port".</summary>
    [Output("sentinelEndpoint")]
    public Output<string> SentinelEndpoint { get; private set; }

    /// <summary>The addresses of all Sentinels, with stable DNS names: "host:port".</summary>
    [Output("sentinelAddresses")]
    public Output<ImmutableArray<string>> SentinelAddresses { get; private set; }

    /// <summary>The state of the running set: "ok", or "degraded" if a member or a Sentinel has failed.</summary>
    [Output("state")]
    public Output<string> State { get; private set; }

    /// <summary>The name of the master in Sentinel.</summary>
    [Output("masterName")]
    public Output<string> MasterName { get; private set; }

    /// <summary>
    /// The connection string through Sentinel: "host:port,serviceName=…,password=…". It is a secret.
    /// StackExchange.Redis uses the same password for the Sentinels, so both must have the same.
    /// </summary>
    [Output("sentinelConnectionString")]
    public Output<string> SentinelConnectionString { get; private set; }

    /// <summary>
    /// The address of the master for clients outside of the Kubernetes cluster: "host:port"; null without
    /// <see cref="RedisSentinelArgs.External"/>.
    /// </summary>
    [Output("externalEndpoint")]
    public Output<string?> ExternalEndpoint { get; private set; }

    /// <summary>The connection string for <see cref="ExternalEndpoint"/>, or null. It is a secret.</summary>
    [Output("externalConnectionString")]
    public Output<string?> ExternalConnectionString { get; private set; }

    /// <summary>The addresses of all members, with stable DNS names: "host:port".</summary>
    [Output("members")]
    public Output<ImmutableArray<string>> Members { get; private set; }

    [MemberNotNull(
        nameof(ReadEndpoint), nameof(SentinelEndpoint), nameof(SentinelAddresses), nameof(MasterName),
        nameof(SentinelConnectionString), nameof(Members), nameof(ExternalEndpoint), nameof(ExternalConnectionString))]
    private void SetOutputs(
        RedisSentinelScope scope, SentinelUsers users, SentinelExternal external, Resource[] services)
    {
        var (layout, credentials, auth) = (scope.Layout, scope.Credentials, users.Members.Auth);
        var (hasProxies, service) = (scope.Spec.HasProxies, $",serviceName={layout.MasterName}");
        var sentinelPort = credentials.Ports.ForService(SentinelDefaults.Port);
        var sentinels = Addresses(scope.SentinelDomain, layout.SentinelPods, sentinelPort);
        var bindings = hasProxies
            ? ServiceBinding.Create(users.Members, layout.WriteName, credentials.Port)
            : ServiceBinding.Create(users.Members, layout.SentinelName, sentinelPort);
        bindings = bindings.Select(binding => binding with
        {
            MasterName = hasProxies ? null : layout.MasterName,
            More =
            [
                ("sentinels", sentinels.Apply(all => string.Join(',', all))),
                ("masterName", Output.Create(layout.MasterName)), .. users.AtSentinels(binding.User!),
            ],
            // Applications reach the shard of a twemproxy only through its proxies.
            HasSecret = scope.Args.Shared is null,
        });
        Publish(scope, auth, [.. bindings], hasProxies ? "" : service, services);

        SentinelEndpoint = Namespace.Apply(ns => $"{layout.SentinelName}.{ns}.svc:{sentinelPort}");
        SentinelAddresses = sentinels.After(Namespace);
        ReadEndpoint = hasProxies ? Namespace.Apply(ns => $"{layout.ReadName}.{ns}.svc:{credentials.Port}") : Endpoint;
        MasterName = Namespace.Apply(_ => layout.MasterName);
        SentinelConnectionString = credentials.ConnectionString(auth, SentinelEndpoint.Apply(at => at + service));
        Members = Addresses(scope.Domain, layout.MemberPods, credentials.Port).After(Namespace);
        var outside = scope.Args.External is null ? null : external.Endpoint.After(Namespace);
        ExternalEndpoint = Inputs.OrNull(outside);
        ExternalConnectionString = Inputs.OrNull(outside is null ? null : credentials.ConnectionString(auth, outside));
    }

    private static Output<ImmutableArray<string>> Addresses(
        Output<string> domain, IEnumerable<string> pods, int port) =>
        domain.Apply(name => pods.Select(pod => $"{pod}.{name}:{port}").ToImmutableArray());

    /// <summary>Declares members and Sentinels, and the resources that manage them.</summary>
    private static Topology Servers(RedisSentinelScope scope, ServiceAccount account)
    {
        var (name, layout) = (scope.Name, scope.Layout);
        var (memberConfig, sentinelConfig) = (SentinelConfigs.OfMembers(scope), SentinelConfigs.OfSentinels(scope));
        var memberSet = SentinelWorkloads.Members(scope, memberConfig);
        var sentinelSet = SentinelWorkloads.Sentinels(scope, sentinelConfig);
        var drain = new Drain(
            scope.ChildName("drain"), SentinelActions.Args(scope), scope.Guard(scope.Credentials.Secret));
        Resource[] before = [account, Set(scope), SentinelServices.SentinelNodes(scope), scope.Credentials.Secret];
        var exports = scope.Data.Exports(scope, Labels.Create(name, "volume"), layout.WorkloadName, layout.MemberPods);
        var check = DataCheck.Create(
            "data-check", [memberSet], ServerConfig.CheckOf(scope, scope.Args),
            [drain, memberConfig.Files, .. exports, .. before]);
        var members = memberSet.Declare(
            drain, [check, memberConfig.Files, SentinelServices.Nodes(scope), .. exports, .. before]);
        // The Sentinels depend on the members, because a Sentinel is only ready when it monitors a master.
        var sentinels = sentinelSet.Declare(drain, [sentinelConfig.Files, members, .. before]);
        Workloads.Budget(scope, "budget", layout.WorkloadName, Labels.Create(name, "budget"), Labels.Selector(name));
        Workloads.Budget(
            scope, "sentinel-budget", layout.SentinelName, Labels.OfSentinel(name), Labels.SentinelSelector(name));
        var args = SentinelActions.Args(scope);
        args.Workloads = ServerSet.Digests([memberSet, sentinelSet]);
        return new Topology(
            scope.ChildName("topology"), args,
            scope.Child(Rollout.Create(scope, "rollout", check, [memberSet, sentinelSet], [members, sentinels])));
    }

    private static PodFiles Set(RedisSentinelScope scope)
    {
        var data = new InputMap<string>();
        foreach (var (file, text) in SentinelConfigs.Set(scope))
            data.Add(file, text);
        return PodFiles.DeclareMutable(scope, "set", new(scope.Layout.SetName, Labels.Create(scope.Name, "set")), data);
    }
}
