using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Components;
using RedisInfra.Provider.Backups;
using RedisInfra.Provider.Cluster;
using RedisInfra.Provider.Construction;
using RedisInfra.Provider.Health;
using RedisInfra.Provider.Monitoring;
using RedisInfra.Provider.Network;
using RedisInfra.Provider.Pods;
using RedisInfra.Provider.Preflight;
using RedisInfra.Provider.Rollout;
using RedisInfra.Provider.Security;
using RedisInfra.Provider.Sentinel;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Stopping;
using RedisInfra.Provider.Storage;
using RedisInfra.Provider.Takeover;
using RedisInfra.Provider.Twemproxy;
using RedisInfra.Provider.Zookeeper;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider;

/// <summary>
/// The Pulumi provider <c>redisinfra</c>, an adapter: the work is done by RedisInfra.Model and RedisInfra.Admin, and
/// each resource has a class of its own.
/// </summary>
internal sealed class RedisInfraProvider : Pulumi.Experimental.Provider.Provider
{
    private readonly Dictionary<string, IResource> _resources;
    private readonly ProviderEnvironment _environment;
    private readonly EngineLog _log;
    private readonly IdentityGuard _guard;
    private readonly DeclarationRecorder _recorder;

    public RedisInfraProvider(IEngine engine, ProviderEnvironment environment)
    {
        var log = new EngineLog(engine);
        _guard = new IdentityGuard(environment, log);
        environment = environment with { OpenKubernetes = _guard.OpenPinnedAsync };
        _recorder = new DeclarationRecorder(environment, log);
        var copies = new GeneratedValues(environment);
        IResource[] resources =
        [
            new PreflightResource(environment, log),
            new ClusterIdentityCheckResource(environment),
            new NfsCheckResource(environment, log),
            new HealthCheckResource(environment, log, _recorder),
            new PodFilesResource(environment, log),
            new CredentialsResource(environment, log),
            new GeneratedPasswordResource(copies, log),
            new ExistingPasswordResource(environment, log),
            new GeneratedCertificateResource(environment, log, copies),
            new IssuedCertificateResource(environment, log),
            new LoadBalancerAddressesResource(environment, log),
            new StableIpsResource(environment, log),
            new MonitoringObjectsResource(environment, log),
            new BackupCheckResource(environment, log),
            new StrategyResource(
                new RestoreCheckStrategy(environment, log), new RestoreLockStrategy(environment, log),
                new TakeoverCheckStrategy(environment, log)),
            new StrategyResource(new RestoreStrategy(environment, log), new TakeoverStrategy(environment, log)),
            new AliasesResource(environment, log),
            new StrategyResource(
                new ClusterDrainStrategy(environment, log), new SentinelDrainStrategy(environment, log),
                new RingDrainStrategy(environment, log), new ZookeeperDrainStrategy(environment, log),
                new ProxyRingStrategy(log)),
            new StrategyResource(
                new ClusterTopologyStrategy(environment, log), new SentinelTopologyStrategy(environment, log),
                new RingTopologyStrategy(environment, log), new ZookeeperTopologyStrategy(environment, log)),
            new DataCheckResource(environment, log),
            new RolloutResource(environment, log),
            new VolumesResource(environment, log),
        ];
        _environment = environment;
        _log = log;
        _resources = resources.Select(StoppableResource.Wrap).ToDictionary(resource => resource.Schema.Token);
    }

    public override Task<GetSchemaResponse> GetSchema(GetSchemaRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(new GetSchemaResponse { Schema = PackageSchema.Write(PackageRelease.DownloadUrl) });

    public override Task<ConstructResponse> Construct(ConstructRequest request, CancellationToken cancellationToken) =>
        ComponentFactory.ConstructAsync(request);

    public override Task<CheckResponse> CheckConfig(CheckRequest request, CancellationToken cancellationToken)
    {
        var failures = ObjectSchema.For<Configuration>().Check(request.NewInputs).ToList();
        if (ProviderRelease.Check(request.NewInputs, _environment.ToolVersion) is { } refusal)
            failures.Add(new CheckFailure("", $"{refusal}"));
        return Task.FromResult(new CheckResponse { Inputs = request.NewInputs, Failures = failures });
    }

    public override Task<DiffResponse> DiffConfig(DiffRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(ProviderRelease.Diff(request));

    /// <summary>The engine sends outputs, with their dependencies, only in the inputs of components.</summary>
    public override Task<ConfigureResponse> Configure(ConfigureRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(new ConfigureResponse { AcceptSecrets = true, AcceptOutputs = true, SupportsPreview = true });

    public override async Task<CheckResponse> Check(CheckRequest request, CancellationToken cancellationToken)
    {
        var isNew = request.OldInputs.IsEmpty;
        if (!isNew && CheckState(request) is { } refusal)
            return new CheckResponse { Inputs = request.NewInputs, Failures = [new CheckFailure("", $"{refusal}")] };

        var response = await ResourceFor(request.Type).CheckAsync(request, cancellationToken);
        response.Inputs = StateFormat.Stamp(response.Inputs!);
        var inputs = PropertyBag.Empty.AddRange(response.Inputs);
        _environment.Declared.Add(request.Urn, request.Type, inputs);
        if (!isNew && LimitedUpdate.Check(request, inputs, _environment.Declared) is { } skipsChecks)
            response.Failures = [new CheckFailure("", $"{skipsChecks}")];
        return response;
    }

    public override Task<DiffResponse> Diff(DiffRequest request, CancellationToken cancellationToken)
    {
        StateFormat.Require(request.Name, request.Type, request.OldInputs);
        return _guard.DiffAsync(request, () => DiffAsync(request, cancellationToken), cancellationToken);
    }

    public override async Task<CreateResponse> Create(CreateRequest request, CancellationToken cancellationToken)
    {
        using var stop = StopWithEngine(cancellationToken);
        CreateResponse response = new();
        await _guard.ApplyAsync(
            request.Inputs, PropertyBag.Empty, request.Preview,
            async () => (response = await CreateAsync()).Outputs!, stop.Token);
        return response;

        Task<CreateResponse> CreateAsync() => _recorder.ApplyAsync(
            new(request.Urn, request.Type, request.Inputs), request.Preview,
            () => ResourceFor(request.Type).CreateAsync(request, stop.Token), stop.Token);
    }

    public override async Task<UpdateResponse> Update(UpdateRequest request, CancellationToken cancellationToken)
    {
        StateFormat.Require(request.Name, request.Type, request.OldInputs);
        using var stop = StopWithEngine(cancellationToken);
        UpdateResponse response = new();
        await _guard.ApplyAsync(
            request.NewInputs, request.OldOutputs, request.Preview,
            async () => (response = await UpdateAsync()).Outputs!, stop.Token);
        return response;

        Task<UpdateResponse> UpdateAsync() => _recorder.ApplyAsync(
            new(request.Urn, request.Type, request.NewInputs), request.Preview,
            () => ResourceFor(request.Type).UpdateAsync(request, stop.Token), stop.Token);
    }

    public override Task<ReadResponse> Read(ReadRequest request, CancellationToken cancellationToken)
    {
        var isImport = request.Inputs.IsEmpty && request.Outputs.IsEmpty;
        if (!isImport)
            StateFormat.Require(request.Name, request.Type, request.Inputs);
        return _guard.ReadAsync(
            request, () => ResourceFor(request.Type).ReadAsync(request, cancellationToken), cancellationToken);
    }

    public override async Task Delete(DeleteRequest request, CancellationToken cancellationToken)
    {
        StateFormat.Require(request.Name, request.Type, request.OldInputs);
        if (IsStillDeclared(request))
            return;
        using var stop = StopWithEngine(cancellationToken);
        await _guard.DeleteAsync(request, () => ResourceFor(request.Type).DeleteAsync(request, stop.Token), stop.Token);
    }

    private static Diagnostic? CheckState(CheckRequest request)
    {
        if (StateFormat.Check(request.Name, request.Type, request.OldInputs) is { } unreadable)
            return unreadable;
        var deployment = KubernetesSettings.In(request.OldInputs)?.Deployment;
        return StateFormat.CheckAge(deployment ?? request.Name, request.OldInputs);
    }

    /// <summary>
    /// Whether the resource is only deleted because something like <c>--replace</c> has forced its replacement. The new
    /// resource then stands for the same objects and servers.
    /// </summary>
    private bool IsStillDeclared(DeleteRequest request)
    {
        if (_environment.Declared.InputsOf(request.Urn) is not { } inputs)
            return false;
        var diff = ResourceFor(request.Type).Diff(
            new DiffRequest(request.Urn, request.Id, request.OldOutputs, inputs, [], request.OldInputs));
        return diff.Replaces is null or [] && _guard.IsSameCluster(request.OldOutputs, inputs);
    }

    /// <summary>Reports a change also when no input has changed but the servers need an update.</summary>
    private async Task<DiffResponse> DiffAsync(DiffRequest request, CancellationToken cancellationToken)
    {
        var resource = ResourceFor(request.Type);
        var diff = resource.Diff(request);
        if (diff.Changes is not false)
            return diff;

        var hasDrifted = await _environment.AskAsync<bool?>(
            Timeouts.Plan, async deadline => await resource.HasDriftedAsync(request, deadline),
            why => _log.UncheckedAsync(request.Urn, "its state", why), cancellationToken);
        // A missing answer fails --expect-no-changes. It isn't an error, because the update may repair the cause.
        diff.Changes = hasDrifted ?? true;
        return diff;
    }

    /// <summary>No change may go on after the engine has ended, because nobody would record its result.</summary>
    private CancellationTokenSource StopWithEngine(CancellationToken cancellationToken) =>
        CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, _environment.EngineGone);

    private IResource ResourceFor(string type) => _resources.TryGetValue(type, out var resource) ? resource
        : throw new NotSupportedException($"the provider redisinfra has no resource {type}");

    /// <summary>The configuration keys that the engine passes. The provider has no configuration of its own.</summary>
    private sealed class Configuration
    {
        [Input("version")]
        public string? Version { get; }

        [Input("pluginDownloadURL")]
        public string? DownloadUrl { get; }
    }
}
