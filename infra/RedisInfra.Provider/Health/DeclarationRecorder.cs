using System.Collections.Concurrent;
using RedisInfra.Kubernetes;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Health;

/// <summary>
/// Writes the <see cref="DeclarationRecord"/> of each deployment. The first change of a run marks the record as
/// incomplete, each resource enters its inputs when the Pulumi state gets them, and the HealthCheck completes it.
/// </summary>
internal sealed class DeclarationRecorder(ProviderEnvironment environment, EngineLog log)
{
    private static readonly string s_preflight = ObjectSchema.For<Components.Preflight>().Token;
    private static readonly string s_firstCheck = ObjectSchema.For<Components.ClusterIdentityCheck>().Token;

    /// <summary>The deployments that this run changes, each with the request that marks its record.</summary>
    private readonly ConcurrentDictionary<(KubeTarget Target, string Name), Lazy<Task>> _changing = new();

    /// <summary>Creates or updates a resource, and records that unless it is a preview.</summary>
    public async Task<T> ApplyAsync<T>(
        DeclaredResource resource, bool isPreview, Func<Task<T>> apply, CancellationToken cancellationToken)
    {
        if (KubernetesSettings.In(resource.Inputs) is not { Deployment: { } name } settings)
            return await apply();

        // Until the Preflight has passed, the record may be another stack's.
        var marksFirst = !isPreview && resource.Type != s_preflight;
        var mark = new Lazy<Task>(() => marksFirst ? TryWriteAsync([], mayCreate: false) : Task.CompletedTask);
        await _changing.GetOrAdd((settings.Target, name), mark).Value;

        var response = await apply();
        if (isPreview)
            return response;

        // A new deployment gets its record after the checks that may refuse it, because a refusal leaves no object.
        if (resource.Type == s_firstCheck)
            await TryWriteAsync(environment.Declared.Of(settings), mayCreate: true);
        else if (DeclarationRecord.IsKeptFor(resource.Type))
            await TryWriteAsync([resource], mayCreate: false);
        return response;

        // A repair must not depend on the record. The HealthCheck fails if the cause is still there.
        async Task TryWriteAsync(IEnumerable<DeclaredResource> resources, bool mayCreate)
        {
            var patch = DeclarationRecord.From(resources, isComplete: false).ToPatch(removed: []);
            try
            {
                await ConfigMapOf(settings).PatchAsync(patch, mayCreate, cancellationToken);
            }
            catch (DiagnosticException failure)
            {
                await log.WarnAsync(resource.Urn, failure.Message);
            }
        }
    }

    /// <summary>Whether <see cref="CompleteAsync"/> has work. A preview gets the same answer as its update.</summary>
    public async Task<bool> IsOutdatedAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        if (DeclaredRecord(settings) is not { } declared)
            return false;
        return _changing.ContainsKey((settings.Target, settings.Deployment!))
            || !declared.IsSameAs(await ReadAsync(settings, cancellationToken));
    }

    /// <summary>Writes the whole record, so that a missing or damaged record is repaired, too.</summary>
    public async Task CompleteAsync(KubernetesSettings settings, CancellationToken cancellationToken)
    {
        if (DeclaredRecord(settings) is not { } declared)
            return;
        var stored = await ReadAsync(settings, cancellationToken);
        var patch = declared.ToPatch(removed: stored.Entries.Keys);
        await ConfigMapOf(settings).PatchAsync(patch, mayCreate: true, cancellationToken);
    }

    /// <summary>Null in a refresh, and in an update that leaves out the Preflight.</summary>
    private DeclarationRecord? DeclaredRecord(KubernetesSettings settings) =>
        environment.Declared.Find(s_preflight, settings).Any()
            ? DeclarationRecord.From(environment.Declared.Of(settings), isComplete: true)
            : null;

    private async Task<DeclarationRecord> ReadAsync(KubernetesSettings settings, CancellationToken cancellationToken) =>
        DeclarationRecord.From(await ConfigMapOf(settings).ReadAsync(cancellationToken));

    private OwnConfigMap ConfigMapOf(KubernetesSettings settings) => new(environment, settings, DeclarationRecord.Role);
}
