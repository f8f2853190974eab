using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Backups;
using RedisInfra.Kubernetes.Placement;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Health.Declared;

namespace RedisInfra.Tests;

internal sealed partial class FakeKubernetes
{
    /// <summary>A term of a selector: "a", "!a", "a=b", "a!=b", "a in (b,c)" or "a notin (b,c)".</summary>
    [GeneratedRegex(@"(?<not>!)?(?<key>[\w./-]+)((?<not>!)?=(?<values>[^,]*)| (?<not>not)?in \((?<values>[^)]*)\))?")]
    private static partial Regex SelectorTerm { get; }

    private static bool Matches(string? selector, Func<string, JsonNode?> valueOf)
    {
        return SelectorTerm.Matches(selector ?? "").All(term => HasValue(term.Groups) != term.Groups["not"].Success);

        bool HasValue(GroupCollection term) => (string?)valueOf(term["key"].Value) is { } value
            && (!term["values"].Success || term["values"].Value.Split(',').Contains(value));
    }

    private bool IsForbidden(string verb, string resource) => Forbidden.Select(rule => rule.Split(' '))
        .Any(words => Kinds.ResourceOf(words[^1]) == resource && (words.Length == 1 || words[0] == verb));

    private bool Serves(string apiVersion, string kind)
    {
        var isBuiltIn = !apiVersion.Contains('.') || apiVersion.Contains(".k8s.io/");
        return isBuiltIn || CustomKinds.Contains($"{apiVersion}/{kind}");
    }

    private sealed class Client(FakeKubernetes cluster, string ownNamespace) : IKubeClient
    {
        public KubeContext Context => new("fake", ownNamespace, "https://fake.example");

        public TimeProvider Time => TimeProvider.System;

        public TimeSpan ClockOffset => cluster.ClockOffset;

        public NodeOutages Outages => new(this);

        public Task<ClusterIdentity> IdentityAsync(CancellationToken cancellationToken) =>
            Task.FromResult(new ClusterIdentity(Context, cluster.Identity));

        public Task<JsonObject> GetVersionAsync(CancellationToken cancellationToken) =>
            Task.FromResult(new JsonObject { ["gitVersion"] = "v1.34.0" });

        public Task<string> ClusterDomainAsync(CancellationToken cancellationToken) => Task.FromResult("cluster.local");

        public Task<KubeResource?> FindResourceAsync(
            string apiVersion, string kind, CancellationToken cancellationToken)
        {
            var resource = new KubeResource(apiVersion, kind, Kinds.ResourceOf(kind), !IsClusterWide(kind));
            return Task.FromResult(cluster.Serves(apiVersion, kind) ? resource : null);
        }

        public async Task<bool> CanIAsync(AccessQuestion question, CancellationToken cancellationToken)
        {
            await RecordAsync(new("review", $"{question.Verb} {question.Resource}", ownNamespace, ""));
            return !cluster.IsForbidden(question.Verb, question.Resource);
        }

        public async Task<JsonObject?> GetAsync(
            string apiVersion, string kind, string? @namespace, string name, CancellationToken cancellationToken)
        {
            @namespace ??= ownNamespace;
            await AdmitAsync(apiVersion, new("get", kind, @namespace, name));
            return cluster.Find(kind, name, @namespace);
        }

        public async Task<JsonObject?> GetMetadataAsync(
            string apiVersion, string kind, string? @namespace, string name, CancellationToken cancellationToken)
        {
            if (await GetAsync(apiVersion, kind, @namespace, name, cancellationToken) is not { } found)
                return null;

            return new()
            {
                ["apiVersion"] = "meta.k8s.io/v1",
                ["kind"] = "PartialObjectMetadata",
                ["metadata"] = found["metadata"]!.DeepClone(),
            };
        }

        public async Task<KubeList> ListAsync(
            string apiVersion, string kind, string? @namespace, KubeSelector? selector,
            CancellationToken cancellationToken)
        {
            @namespace ??= ownNamespace;
            await AdmitAsync(apiVersion, new("list", kind, @namespace, ""));
            var selected = cluster.OfKind(kind, @namespace)
                .Where(item => Matches(selector?.Labels, label => item["metadata"]?["labels"]?[label]))
                .Where(item => Matches(selector?.Fields, path => item.At(path.Split('.'))));
            return new([.. selected], "");
        }

        public async Task<JsonObject> ApplyAsync(
            JsonObject desired, ApplyOptions? options, CancellationToken cancellationToken)
        {
            var isDryRun = options is { DryRun: true };
            var verb = isDryRun ? "dry-run" : "apply";
            var request = new Request(verb, desired.Kind(), desired.Namespace() ?? "", desired.Name());
            await AdmitAsync(desired.ApiVersion(), request with { Body = desired });
            if (cluster.Refusal is { } refusal)
                throw refusal;
            return isDryRun ? desired : cluster.Apply(desired);
        }

        public async Task<JsonObject> PatchAsync(
            string apiVersion, string kind, string? @namespace, string name, JsonObject patch, ApplyOptions? options,
            CancellationToken cancellationToken)
        {
            @namespace ??= ownNamespace;
            await AdmitAsync(apiVersion, new("patch", kind, @namespace, name) { Body = patch });
            var old = cluster.Find(kind, name, @namespace)
                ?? throw new KubeException(HttpStatusCode.NotFound, "NotFound", $"{kind} {name} not found");
            var patched = old.DeepClone().AsObject();
            Merge(patched, patch);
            cluster.AddServerFields(patched, old);
            if (options is not { DryRun: true })
                cluster.Objects[KeyOf(kind, @namespace, name)] = patched;
            return patched;
        }

        public async Task<bool> DeleteAsync(
            string apiVersion, string kind, string? @namespace, string name, DeleteOptions? options,
            CancellationToken cancellationToken)
        {
            @namespace ??= ownNamespace;
            await AdmitAsync(apiVersion, new("delete", kind, @namespace, name) { Body = options });
            if (cluster.Find(kind, name, @namespace) is not { } found)
                return false;
            if (options?.Uid is { } uid && uid != found.Uid())
                return false;
            Remove(apiVersion, kind, @namespace, name);
            return true;
        }

        public async Task<bool> TryEvictAsync(string pod, string uid, CancellationToken cancellationToken)
        {
            await AdmitAsync("v1", new("evict", Kinds.Pod, ownNamespace, pod));
            var isEvicted = cluster.AllowsEvictions && cluster.Find(Kinds.Pod, pod, ownNamespace)?.Uid() == uid;
            if (isEvicted)
                Remove("v1", Kinds.Pod, ownNamespace, pod);
            return isEvicted;
        }

        /// <summary>Only agents listen. A test that needs a server's own answers needs a real server.</summary>
        public async Task<Stream> PortForwardAsync(
            string pod, int port, string? @namespace = null, CancellationToken cancellationToken = default)
        {
            var podNamespace = @namespace ?? ownNamespace;
            await AdmitAsync("v1", new("tunnel", Kinds.Pod, podNamespace, pod));
            return port == PodLayout.CallPort
                ? new AgentTunnel(call => AnswerAsync(podNamespace, pod, call))
                : throw new IOException($"pod {pod} isn't there");
        }

        public Task<AgentReply> CallAsync(PodAgent agent, AgentCall call, CancellationToken cancellationToken) =>
            AnswerAsync(ownNamespace, agent.Pod, call);

        public async Task WaitAsync(
            JsonObject target, ReadinessOptions options, Action<string> report, CancellationToken cancellationToken)
        {
            await RecordAsync(new("wait", target.Kind(), ownNamespace, target.Name()));
            if (cluster.WhyNotReady(target) is { } failure)
                throw failure;
        }

        public Task<LogLine> RunAsync(
            BackupJob job, string command, Action<string> report, CancellationToken cancellationToken)
        {
            cluster.Jobs.Add((job, command));
            var lastLine = new LogLine(LogLine.Done, cluster.JobResult) { Diagnostics = cluster.JobWarnings };
            return cluster.JobFailure is null ? Task.FromResult(lastLine) : throw cluster.JobFailure;
        }

        private async Task<AgentReply> AnswerAsync(string @namespace, string pod, AgentCall call)
        {
            await AdmitAsync("v1", new("call", Kinds.Pod, @namespace, pod) { Body = call });
            if (cluster.Agent is null || cluster.Find(Kinds.Pod, pod, @namespace) is null)
                throw new IOException($"pod {pod} isn't there");
            return cluster.Agent(pod, call);
        }

        private void Remove(string apiVersion, string kind, string @namespace, string name)
        {
            cluster.Objects.Remove(KeyOf(kind, @namespace, name));
            cluster.Deleted?.Invoke(new(apiVersion, kind, @namespace, name));
        }

        private Task AdmitAsync(string apiVersion, Request request)
        {
            if (!cluster.Serves(apiVersion, request.Kind))
                throw KubeErrors.NotServed(apiVersion, request.Kind, []);

            var verb = request.Verb is "apply" or "dry-run" ? "patch" : request.Verb;
            var resource = Kinds.ResourceOf(request.Kind);
            if (cluster.IsForbidden(verb, resource))
            {
                var message = $"{resource} is forbidden: User \"test\" cannot {verb} resource \"{resource}\"";
                throw new KubeException(HttpStatusCode.Forbidden, "Forbidden", message);
            }

            return RecordAsync(request);
        }

        private async Task RecordAsync(Request request)
        {
            cluster.Requests.Enqueue(request);
            await cluster.Delay(request);
            cluster.Requested?.Invoke(request);
        }
    }

    /// <summary>A connection that takes one request, and then holds the reply. It relays to no server.</summary>
    private sealed class AgentTunnel(Func<AgentCall, Task<AgentReply>> answer) : MemoryStream
    {
        private bool _hasGreeted;

        public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            if (_hasGreeted)
                return base.ReadAsync(buffer, cancellationToken);
            _hasGreeted = true;
            buffer.Span[0] = (byte)'\n';
            return new(1);
        }

        public override async ValueTask WriteAsync(
            ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
        {
            if (Length > 0)
                return;
            var request = Document.Read<AgentRequest>(Encoding.UTF8.GetString(buffer.Span)).Value!;
            var reply = Encoding.UTF8.GetBytes(Document.Write(await answer(request.Call)));
            await base.WriteAsync(reply, cancellationToken);
            Position = 0;
        }
    }
}
