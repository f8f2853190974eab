using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Model.Backups;

namespace RedisInfra.Components;

/// <summary>
/// A master with replicas, Sentinels that promote a replica when the master fails, and proxies with Services for writes
/// and reads, so that clients need no support for Sentinel. Members find their master by themselves, even after all of
/// them were unavailable. The outputs are known when everything works.
/// </summary>
public sealed class RedisSentinel : ComponentResource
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
        this.Warn(SecurityWarnings.OfSentinelSet(args, RedisSentinelValidation.Warn(spec)));

        var scope = new RedisSentinelScope(this, args, spec, RedisSentinelLayout.Of(spec), accepted, access);
        scope = args.First is null
            ? scope with { First = RedisSentinelPreflight.Of(scope, options) }
            : scope with { First = args.First, Declared = options!.Parent! };
        scope = scope with { Monitoring = args.Monitoring, HasBackups = args.Backups is not null };
        scope = scope with { Restores = args.Restore is null ? [] : [RestoreJob.RoleOf(pool: null)] };
        var external = SentinelExternal.Of(scope);
        var users = SentinelUsers.Of(scope, external);
        scope = scope with { Credentials = users.Credentials };
        var account = PodBuilder.Account(scope, Labels.Of(name, "account"));
        SentinelServices.Protect(scope);
        var agent = AgentFiles.Of(scope, Labels.SentinelComponent);
        (scope, var restore, var backups) = ServerBackups.Of(
            scope, args, BackupTopology.Sentinel,
            scope.Domain.Apply(domain => scope.Layout.MemberPods.Select(pod => (name, $"{pod}.{domain}"))));
        var topology = Servers(scope, account, agent);
        var filled = restore?.Run(topology) ?? topology;
        var ways = new List<Service> { SentinelServices.Sentinels(scope, filled) };
        if (args.Proxy is { } proxy)
        {
            // The proxies depend on everything else, because they are only ready when they find a working member.
            var proxies = SentinelProxies.Workload(scope, proxy, account, filled);
            ways.Add(SentinelServices.Write(scope, proxy.WriteService, proxies));
            ways.Add(SentinelServices.Read(scope, proxy.ReadService, proxies));
        }

        backups?.Schedule();
        if (args.Monitoring is { } monitoring)
            MonitoringWatch.Declare(scope, args, monitoring, SentinelMonitoring.MonitoringSpec(scope), topology);

        SetOutputs(scope, users, ways);
        ExternalEndpoint = Output.Tuple(Namespace, external.Endpoint).Apply(pair => pair.Item2);
        ExternalConnectionString = args.External is null ? Output.Create("")
            : scope.Credentials.ConnectionString(users.Members.Auth, ExternalEndpoint);
        ClusterChecks.Last(scope);
        RegisterOutputs();
    }

    /// <summary>
    /// The address for writes, and for reads that need the latest data: "host:port". Without proxies, the address of
    /// the Sentinels.
    /// </summary>
    [Output("endpoint")]
    public Output<string> Endpoint { get; private set; }

    /// <summary>The address for reads: "host:port". Without proxies, the address of the Sentinels.</summary>
    [Output("readEndpoint")]
    public Output<string> ReadEndpoint { get; private set; }

    /// <summary>The address of the Sentinels, for clients that support Sentinel: "host:port".</summary>
    [Output("sentinelEndpoint")]
    public Output<string> SentinelEndpoint { get; private set; }

    /// <summary>The name of the master in Sentinel.</summary>
    [Output("masterName")]
    public Output<string> MasterName { get; private set; }

    /// <summary>
    /// The connection string for StackExchange.Redis, through the proxies if there are any. It is a secret.
    /// </summary>
    [Output("connectionString")]
    public Output<string> ConnectionString { get; private set; }

    /// <summary>
    /// The connection string through Sentinel: "host:port,serviceName=…,password=…". It is a secret.
    /// StackExchange.Redis uses the same password for the Sentinels, so both must have the same.
    /// </summary>
    [Output("sentinelConnectionString")]
    public Output<string> SentinelConnectionString { get; private set; }

    /// <summary>
    /// The address of the master for clients outside of the Kubernetes cluster: "host:port"; "" without
    /// <see cref="RedisSentinelArgs.External"/>.
    /// </summary>
    [Output("externalEndpoint")]
    public Output<string> ExternalEndpoint { get; private set; }

    /// <summary>The connection string for <see cref="ExternalEndpoint"/>, or "". It is a secret.</summary>
    [Output("externalConnectionString")]
    public Output<string> ExternalConnectionString { get; private set; }

    /// <summary>The addresses of all members, with stable DNS names: "host:port".</summary>
    [Output("members")]
    public Output<ImmutableArray<string>> Members { get; private set; }

    /// <summary>The name of the Secret with the members' password, in the key "password".</summary>
    [Output("authSecretName")]
    public Output<string> AuthSecretName { get; private set; }

    /// <summary>
    /// The name of the Secret with the passwords of <see cref="RedisServerArgs.Users"/>, with a key for each user; ""
    /// if there are none.
    /// </summary>
    [Output("usersSecretName")]
    public Output<string> UsersSecretName { get; private set; }

    /// <summary>
    /// The name of the Secret with the passwords of <see cref="RedisSentinelArgs.SentinelUsers"/>; "" if there are
    /// none.
    /// </summary>
    [Output("sentinelUsersSecretName")]
    public Output<string> SentinelUsersSecretName { get; private set; }

    /// <summary>
    /// The certificate authority that clients must trust, as PEM; "" without TLS, or if the certificate is in a Secret.
    /// </summary>
    [Output("caCertificate")]
    public Output<string> CaCertificate { get; private set; }

    /// <summary>The namespace of all objects.</summary>
    [Output("namespace")]
    public Output<string> Namespace { get; private set; }

    /// <summary>
    /// Sets the outputs. They depend on the Services' URNs: resources that use them wait for the servers, and previews
    /// can show them.
    /// </summary>
    [MemberNotNull(
        nameof(Namespace), nameof(Endpoint), nameof(ReadEndpoint), nameof(SentinelEndpoint), nameof(MasterName),
        nameof(ConnectionString), nameof(SentinelConnectionString), nameof(Members), nameof(AuthSecretName),
        nameof(UsersSecretName), nameof(SentinelUsersSecretName), nameof(CaCertificate))]
    private void SetOutputs(RedisSentinelScope scope, SentinelUsers users, IEnumerable<Service> ways)
    {
        var (spec, layout) = (scope.Spec, scope.Layout);
        var served = Output.All(ways.Select(way => way.Urn));
        var namespaceName = Output.Tuple(served, scope.Namespace).Apply(pair => pair.Item2);
        Namespace = namespaceName;
        SentinelEndpoint = EndpointOf(layout.SentinelName, scope.Credentials.Ports.Of(SentinelDefaults.Port));
        Endpoint = spec.HasProxies ? EndpointOf(layout.WriteName, scope.Credentials.Port) : SentinelEndpoint;
        ReadEndpoint = spec.HasProxies ? EndpointOf(layout.ReadName, scope.Credentials.Port) : SentinelEndpoint;
        MasterName = namespaceName.Apply(_ => layout.MasterName);
        var auth = users.Members.Auth;
        SentinelConnectionString = scope.Credentials.ConnectionString(
            auth, SentinelEndpoint.Apply(endpoint => $"{endpoint},serviceName={layout.MasterName}"));
        ConnectionString = spec.HasProxies ? scope.Credentials.ConnectionString(auth, Endpoint)
            : SentinelConnectionString;
        Members = Output.Tuple(served, scope.Domain).Apply(pair => layout.MemberPods
            .Select(pod => $"{pod}.{pair.Item2}:{scope.Credentials.Port}").ToImmutableArray());
        AuthSecretName = namespaceName.Apply(_ => auth.SecretName);
        UsersSecretName = RedisUsers.SecretOf(users.Members.Declared, namespaceName);
        SentinelUsersSecretName = RedisUsers.SecretOf(users.Sentinels, namespaceName);
        CaCertificate = scope.Credentials.CaCertificate(namespaceName);

        Output<string> EndpointOf(string service, int port) => namespaceName.Apply(ns => $"{service}.{ns}.svc:{port}");
    }

    /// <summary>Declares members and Sentinels, and the resources that manage them.</summary>
    private static SentinelTopology Servers(RedisSentinelScope scope, ServiceAccount account, AgentFiles agent)
    {
        var (name, layout) = (scope.Name, scope.Layout);
        var (memberConfig, sentinelConfig) = (SentinelConfigs.OfMembers(scope), SentinelConfigs.OfSentinels(scope));
        var memberSet = SentinelWorkloads.Members(scope, memberConfig);
        var sentinelSet = SentinelWorkloads.Sentinels(scope, sentinelConfig);
        var drain = new SentinelDrain(
            scope.ChildName("drain"), SentinelActions.Args(scope), scope.Child(scope.Credentials.Secret));
        Resource[] before =
            [account, Set(scope), SentinelServices.SentinelNodes(scope), scope.Credentials.Secret, agent];
        var exports = scope.Data.Exports(scope, Labels.Of(name, "volume"), layout.WorkloadName, layout.MemberPods);
        var check = DataCheck.Of(
            "data-check", [memberSet], ServerConfig.CheckOf(scope.Namespace, scope.Args), drain, memberConfig.Files);
        var members = memberSet.Declare(
            memberSet.SizeOf(drain.MemberCount), drain,
            [check, memberConfig.Files, SentinelServices.Nodes(scope), .. exports, .. before]);
        // The Sentinels depend on the members, because a Sentinel is only ready when it monitors a master.
        var sentinels = sentinelSet.Declare(
            sentinelSet.SizeOf(drain.SentinelCount), drain, [sentinelConfig.Files, members, .. before]);
        Workloads.Budget(scope, "budget", layout.WorkloadName, Labels.Of(name, "budget"), Labels.Selector(name));
        Workloads.Budget(
            scope, "sentinel-budget", layout.SentinelName, Labels.OfSentinel(name), Labels.SentinelSelector(name));
        return new SentinelTopology(
            scope.ChildName("topology"), SentinelActions.Args(scope, memberSet.Digest, sentinelSet.Digest),
            scope.Child(Rollout.Of(scope, "rollout", [memberSet, sentinelSet], members, sentinels)));
    }

    private static ConfigMap Set(RedisSentinelScope scope)
    {
        var data = new InputMap<string>();
        foreach (var (file, text) in SentinelConfigs.Set(scope))
            data.Add(file, text);
        return new ConfigMap(
            scope.ChildName("set"),
            new ConfigMapArgs
            {
                Metadata = scope.Meta(scope.Layout.SetName, Labels.Of(scope.Name, "set")),
                Data = data,
            },
            scope.Child());
    }
}
