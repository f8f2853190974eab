using System.Collections.Concurrent;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Kubernetes;
using Bag = System.Collections.Immutable.ImmutableDictionary<string, Pulumi.Experimental.PropertyValue>;

namespace RedisInfra.StandIns.Plugins.Kubernetes;

/// <summary>
/// The kubernetes package: objects of any kind, by server-side apply, with the official provider's rules for names,
/// replacement, waiting and deletion (https://www.pulumi.com/registry/packages/kubernetes/).
/// </summary>
internal sealed class KubernetesProvider(
    IEngine engine, IClusterSource source, Func<string, string?> variable, TimeProvider time)
    : Provider, IAsyncDisposable
{
    private const string ClusterIdentifier = "clusterIdentifier";

    /// <summary>The kinds in the schema. It leaves out their data, so that an import prints no Secret.</summary>
    private static readonly string[] s_kinds =
    [
        "apps/v1:Deployment", "apps/v1:StatefulSet", "core/v1:ConfigMap", "core/v1:Namespace",
        "core/v1:PersistentVolume", "core/v1:PersistentVolumeClaim", "core/v1:Secret", "core/v1:Service",
        "core/v1:ServiceAccount", "networking.k8s.io/v1:NetworkPolicy", "policy/v1:PodDisruptionBudget",
    ];

    private readonly ConcurrentDictionary<(string Urn, string Text), bool> _warnings = new();

    /// <summary>The ids of the state's objects, by URN. A preview creates these only as replacements.</summary>
    private readonly ConcurrentDictionary<string, string> _standing = new();

    private KubernetesSettings _settings = new();
    private string _namespace = "default";
    private ClusterAccess? _access;
    private int _warned;

    public override Task<GetSchemaResponse> GetSchema(GetSchemaRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(ImportSchema.For(
            "kubernetes", s_kinds.Select(kind => $"kubernetes:{kind}"), ["metadata", "spec", "type"]));

    public override Task<CheckResponse> CheckConfig(CheckRequest request, CancellationToken cancellationToken) =>
        Task.FromResult(new CheckResponse
        {
            // This gets into the state, where redisinfra reads which providers have deployed the stack.
            Inputs = request.NewInputs.SetItem("standIn", new PropertyValue("true")),
            Failures = request.NewInputs.Text("cluster") is { Length: > 0 } cluster
                ? [new CheckFailure("cluster", Messages.ClusterKey(cluster))] : [],
        });

    public override async Task<DiffResponse> DiffConfig(DiffRequest request, CancellationToken cancellationToken)
    {
        var changed = ObjectDiff.Changes(request.OldInputs, request.NewInputs)
            .Select(c => c.Path[0].ToString()!).Distinct().ToList();
        return new DiffResponse
        {
            Changes = changed.Count > 0,
            Diffs = changed,
            Replaces = await IsAnotherClusterAsync(request.OldInputs, request.NewInputs, cancellationToken)
                ? [.. changed.Where(c => c is "kubeconfig" or "context" or "cluster" or ClusterIdentifier)] : [],
        };
    }

    public override async Task<ConfigureResponse> Configure(
        ConfigureRequest request, CancellationToken cancellationToken)
    {
        _settings = KubernetesSettings.From(request.Args, variable);
        var onlyServesLocal = variable(LocalCluster.OnlyVariable) is "true";
        var context = onlyServesLocal ? await _settings.Target.TryResolveAsync(cancellationToken) : null;
        if (context is not null && !LocalCluster.IsLocal(context))
            throw new InvalidOperationException(Messages.NotLocal(context.Name));

        _namespace = await source.NamespaceAsync(_settings, cancellationToken);
        _access = new ClusterAccess(_settings, source);
        return new ConfigureResponse { AcceptSecrets = true, SupportsPreview = true };
    }

    public override Task<CheckResponse> Check(CheckRequest request, CancellationToken cancellationToken)
    {
        if (!request.OldInputs.IsEmpty)
            _standing[request.Urn] = ObjectRef.Of(request.OldInputs).Id;
        var inputs = request.NewInputs;
        if (ObjectName.Metadata(inputs).ContainsKey("generateName")
            && ObjectName.Metadata(inputs).Text("name") is null)
        {
            return Task.FromResult(new CheckResponse
            {
                Inputs = inputs,
                Failures =
                [
                    new CheckFailure("metadata.generateName",
                        "server-side apply needs a name: leave metadata out for a generated one, or set metadata.name"),
                ],
            });
        }

        // Only a new object may lack a name; an existing one keeps its name.
        inputs = ObjectName.Assign(inputs, request.OldInputs, request.Name, request.RandomSeed.AsSpan());
        var target = ObjectRef.Of(inputs);
        inputs = KindScope.IsClusterWide(target.ApiVersion, target.Kind)
            ? ObjectName.WithoutNamespace(inputs)
            : ObjectName.InNamespace(inputs, _namespace);
        return Task.FromResult(new CheckResponse { Inputs = SecretMarks.Mark(inputs, inputs), Failures = [] });
    }

    public override Task<DiffResponse> Diff(DiffRequest request, CancellationToken cancellationToken)
    {
        _standing[request.Urn] = request.Id;
        var old = Drift.Comparable(request.OldInputs, request.NewInputs);
        var ignored = request.IgnoreChanges.Select(PropertyPath.Parse).ToList();
        var changes = ObjectDiff.Changes(old, request.NewInputs)
            .Where(c => !ignored.Any(i => PropertyPath.IsUnder(c.Path, i)))
            .ToList();
        var rules = new ReplaceRules(_settings.ConfigMapMutable, _settings.SecretMutable);
        var replaces = rules.Of(old, request.NewInputs, changes).ToList();
        return Task.FromResult(new DiffResponse
        {
            Changes = changes.Count > 0,
            Diffs = [.. changes.Select(c => c.Path[0].ToString()!).Distinct()],
            Replaces = [.. replaces.Select(c => c.Text)],
            DetailedDiff = changes.ToDictionary(c => c.Text, c => Detail(c, replaces.Contains(c))),
            HasDetailedDiff = true,
            DeleteBeforeReplace = replaces.Count > 0 && KeepsItsName(request),
        });
    }

    public override async Task<CreateResponse> Create(CreateRequest request, CancellationToken cancellationToken)
    {
        var writer = await WriterAsync(request.Urn, request.Preview, cancellationToken);
        if (writer is null)
            return new CreateResponse { Id = "", Outputs = request.Inputs };
        if (request.Preview)
        {
            var expected = await writer.PreviewCreateAsync(
                request.Inputs, _standing.GetValueOrDefault(request.Urn), cancellationToken);
            return new CreateResponse { Id = "", Outputs = expected };
        }

        var (id, outputs) = await writer.CreateAsync(request.Inputs, request.Timeout, cancellationToken);
        return new CreateResponse { Id = id, Outputs = outputs };
    }

    public override async Task<UpdateResponse> Update(UpdateRequest request, CancellationToken cancellationToken)
    {
        var writer = await WriterAsync(request.Urn, request.Preview, cancellationToken);
        if (writer is null)
            return new UpdateResponse { Outputs = request.NewInputs };
        return new UpdateResponse
        {
            Outputs = request.Preview
                ? await writer.PreviewUpdateAsync(request, cancellationToken)
                : await writer.UpdateAsync(request, cancellationToken),
        };
    }

    public override async Task<ReadResponse> Read(ReadRequest request, CancellationToken cancellationToken)
    {
        var cluster = await Access.RequireAsync(cancellationToken);
        return await new ObjectReader(cluster).ReadAsync(request, cancellationToken);
    }

    public override async Task Delete(DeleteRequest request, CancellationToken cancellationToken)
    {
        var (cluster, unreachable) = await Access.TryAsync(cancellationToken);
        var progress = new Progress(engine, request.Urn, _warnings);
        var target = ObjectRef.Of(request.OldInputs.IsEmpty ? request.OldOutputs : request.OldInputs)
            .WithId(request.Id);
        if (cluster is not null)
            await new ObjectRemover(cluster, progress, time).DeleteAsync(target, request, cancellationToken);
        else if (!_settings.DeleteUnreachable)
            throw new PluginException(Messages.Undeletable(target, unreachable!));
        else
            await LogAsync($"{target} is forgotten, not deleted: {unreachable!.Message}", request.Urn);
    }

    public async ValueTask DisposeAsync()
    {
        if (_access is not null)
            await _access.DisposeAsync();
    }

    /// <summary>
    /// Whether the new configuration means another cluster, in which everything must be created again. Clusters have no
    /// identity of their own, so clusterIdentifier or the entry in the kubeconfig decides.
    /// </summary>
    private async Task<bool> IsAnotherClusterAsync(Bag old, Bag now, CancellationToken cancellationToken)
    {
        if (old.Text(ClusterIdentifier) is { Length: > 0 } was && now.Text(ClusterIdentifier) is { Length: > 0 } given)
            return was != given;
        if (now.HasUnknown())
            return true;
        var before = await source.EntryAsync(KubernetesSettings.From(old, variable), cancellationToken);
        var after = await source.EntryAsync(KubernetesSettings.From(now, variable), cancellationToken);
        return before is not null && after is not null && before != after;
    }

    private ClusterAccess Access => _access
        ?? throw new InvalidOperationException(
            "the kubernetes provider is used before it is configured; bug in RedisInfra");

    /// <summary>Null in a preview that can't ask the cluster: then only the inputs are known.</summary>
    private async Task<ObjectWriter?> WriterAsync(Pulumi.Urn urn, bool preview, CancellationToken cancellationToken)
    {
        var progress = new Progress(engine, urn, _warnings);
        if (!preview)
            return new ObjectWriter(await Access.RequireAsync(cancellationToken), _settings, progress, time);

        var (cluster, unreachable) = await Access.TryAsync(cancellationToken);
        if (cluster is not null)
            return new ObjectWriter(cluster, _settings, progress, time);
        if (Interlocked.Exchange(ref _warned, 1) == 0)
            await LogAsync(Messages.PreviewOnly(unreachable!), null);
        return null;
    }

    private Task LogAsync(string warning, Pulumi.Urn? urn) =>
        engine.LogAsync(new LogRequest(LogSeverity.Warning, warning, urn));

    /// <summary>
    /// Two objects can't have the same name: when the program sets it, the old object is deleted first.
    /// </summary>
    private static bool KeepsItsName(DiffRequest request)
    {
        var (old, now) = (ObjectRef.Of(request.OldInputs), ObjectRef.Of(request.NewInputs));
        return !ObjectName.IsAutoNamed(request.NewInputs) && now.Name.Length > 0
            && old.Name == now.Name && old.Namespace == now.Namespace;
    }

    private static PropertyDiff Detail(FieldChange change, bool replaces) => new()
    {
        InputDiff = true,
        Kind = (change.Kind, replaces) switch
        {
            (PropertyDiffKind.Add, true) => PropertyDiffKind.AddReplace,
            (PropertyDiffKind.Delete, true) => PropertyDiffKind.DeleteReplace,
            (_, true) => PropertyDiffKind.UpdateReplace,
            var (kind, _) => kind,
        },
    };
}
