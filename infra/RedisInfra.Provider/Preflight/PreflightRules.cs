using System.Collections.Immutable;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Preflight;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>Finds what the cluster lacks. Pure. A missing answer of the cluster isn't a finding.</summary>
internal static class PreflightRules
{
    private const int FirstWithSidecars = 29;
    private const int ListedNames = 8;
    private const string Namespaces = "namespaces";
    private const string Active = "Active";

    public static ImmutableArray<Diagnostic> Evaluate(
        string subject, string @namespace, PreflightSpec needs, PreflightFacts facts) =>
    [
        .. CheckNamespace(subject, @namespace, needs, facts),
        .. CheckPermissions(subject, @namespace, facts),
        .. CheckImages(subject, needs),
        .. CheckClusterDomain(subject, needs, facts),
        .. CheckVersion(subject, facts),
        .. needs.Places.Select(spread => SpreadRules.Check(subject, spread, facts)).OfType<Diagnostic>(),
        .. CheckStorageClasses(subject, needs, facts),
        .. CheckNodePorts(subject, @namespace, needs, facts),
        .. CheckCertificates(subject, needs, facts),
    ];

    /// <summary>Findings about changes that would leave data behind.</summary>
    public static IEnumerable<Diagnostic> Changed(string subject, PreflightSpec old, PreflightSpec needs)
    {
        foreach (var argument in needs.Immutable.Keys.Order(StringComparer.Ordinal))
        {
            if (!IsChanged(argument, old, needs))
                continue;

            var deployed = old.Immutable[argument];
            var declared = needs.Immutable[argument];
            var text = $"{argument} would change from {deployed} to {declared}.";
            if (argument.StartsWith(ImmutableKeys.LoadBalancerClassOf(""), StringComparison.Ordinal))
            {
                yield return StorageErrors.ImmutableSetting.At(
                    subject, text, "Kubernetes can't change the class of a load balancer.",
                    remedy: "Roll back the change. Or give the load balancer and its address up: first run an update "
                        + "in which the Service has another type.");
                continue;
            }

            var cause = argument == ImmutableKeys.MasterName
                ? "Sentinels with different names for the master can't agree on a failover."
                : "The data would stay behind, and all pods would start without it.";
            var staysOnNfs = old.Nfs.Any(use => use.Key == argument)
                && needs.Nfs.Any(use => use.Key == argument);
            var otherWay = staysOnNfs ? DestructiveAdvice.ChangeExport() : DestructiveAdvice.DestroyDeployment();
            yield return StorageErrors.ImmutableSetting.At(
                subject, text, cause,
                remedy: $"Leave it at {deployed}. {AdviseSuccessor(argument, old, needs)}{otherWay}.");
        }
    }

    /// <summary>Whether an immutable argument is known before and after a change, with different values.</summary>
    public static bool IsChanged(string argument, PreflightSpec old, PreflightSpec needs) =>
        old.Immutable.TryGetValue(argument, out var deployed) && needs.Immutable.TryGetValue(argument, out var declared)
        && deployed != declared;

    private static string AdviseSuccessor(string argument, PreflightSpec old, PreflightSpec needs)
    {
        // ZooKeeper has no takeover, and is the only component with this fixed argument.
        var isZookeeper = old.Immutable.ContainsKey(ImmutableKeys.ClusterDomain);
        if (isZookeeper || !old.Immutable.TryGetValue(ImmutableKeys.Name, out var name))
            return "";
        var moves = IsChanged(ImmutableKeys.Namespace, old, needs);
        var oldNamespace = moves ? old.Immutable[ImmutableKeys.Namespace] : null;
        return $"{SuccessorAdvice.For(name, $"the new {argument}", oldNamespace)}. ";
    }

    /// <summary>Whether the cluster is known to lack the storage class of a PVC.</summary>
    public static bool LacksStorageClass(PreflightSpec needs, PreflightFacts facts) =>
        needs.Claims.Any(pvc => HasStorageClass(pvc.StorageClass, facts) is false);

    private static bool? HasStorageClass(string? name, PreflightFacts facts)
    {
        if (name is "")
            return true;
        if (facts.StorageClasses is not { } classes)
            return null;
        if (classes.Any(item => name is null ? item.IsDefault : item.Name == name))
            return true;
        return facts.VolumeClasses is { } volumes && volumes.Contains(name ?? "");
    }

    private static IEnumerable<Diagnostic> CheckNamespace(
        string subject, string @namespace, PreflightSpec needs, PreflightFacts facts)
    {
        if (facts.Namespace is not { } phase || phase == Active)
            yield break;

        if (phase == "Terminating")
        {
            yield return KubernetesErrors.SettingDoesNotFit.At(
                subject, $"Namespace \"{@namespace}\" is being deleted, so nothing can be created in it.",
                remedy: "Wait until the namespace is gone, and create it again.");
        }
        else if (!needs.IsNamespaceDeclared && !needs.CreatesNamespace)
        {
            yield return KubernetesErrors.SettingDoesNotFit.At(
                subject, $"Namespace \"{@namespace}\" doesn't exist in the cluster of context \"{facts.Context}\".",
                remedy: "Set createNamespace: true (in a program, CreateNamespace = true), or name one that exists.");
        }
    }

    private static IEnumerable<Diagnostic> CheckPermissions(string subject, string @namespace, PreflightFacts facts)
    {
        if (facts.MissingPermissions is not { } missing)
            yield break;

        // If the namespace exists, the permission to create it isn't needed. If it doesn't exist, only that permission
        // counts, because no Role can exist in the namespace yet.
        var hasNamespace = facts.Namespace is not { } phase || phase == Active;
        var relevant = missing.Where(permission => hasNamespace != (permission.Resource == Namespaces));
        foreach (var scope in relevant.GroupBy(permission => permission.IsClusterWide).OrderBy(group => group.Key))
        {
            // "create, patch configmaps; list pods"
            var needed = scope.GroupBy(permission => permission.Resource, StringComparer.Ordinal)
                .GroupBy(
                    permission => string.Join(", ", permission.Select(item => item.Verb)),
                    permission => permission.Key, StringComparer.Ordinal)
                .Select(group => $"{group.Key} {string.Join(", ", group)}");
            var where = scope.Key ? "in the whole cluster" : $"in namespace \"{@namespace}\"";
            var role = scope.Key ? "ClusterRole" : "Role";
            yield return KubernetesErrors.MissingPermission.At(
                subject, $"The user of context \"{facts.Context}\" may not {string.Join("; ", needed)} {where}.",
                remedy: $"Ask the cluster's administrator for the {role} in docs/reference/platforms.md#permissions.");
        }
    }

    private static IEnumerable<Diagnostic> CheckImages(string subject, PreflightSpec needs)
    {
        foreach (var image in needs.Images.GroupBy(image => image.Name, image => image.Argument))
        {
            if (ImageName.Problem(image.Key) is not { } problem)
                continue;
            yield return KubernetesErrors.SettingDoesNotFit.At(
                subject, $"{string.Join(", ", image)} = \"{image.Key}\" isn't a valid image: {problem}.",
                remedy: "Write it as repository:tag.");
        }
    }

    private static IEnumerable<Diagnostic> CheckClusterDomain(
        string subject, PreflightSpec needs, PreflightFacts facts)
    {
        if (needs.ClusterDomain is not { } declared || facts.ClusterDomain is not { } real)
            yield break;
        if (real.Length == 0 || declared.TrimEnd('.') == real)
            yield break;

        yield return KubernetesErrors.SettingDoesNotFit.At(
            subject, $"ClusterDomain = \"{declared}\" isn't the domain of the cluster of context \"{facts.Context}\".",
            cause: "Servers couldn't be found by their names.", remedy: $"Set it to {real}.");
    }

    private static IEnumerable<Diagnostic> CheckVersion(string subject, PreflightFacts facts)
    {
        var cluster = $"The cluster of context \"{facts.Context}\"";
        if (facts.Version is { } version && version.Split('.') is ["v1", var minor, ..]
            && int.TryParse(minor, out var number) && number < FirstWithSidecars)
        {
            yield return KubernetesErrors.MissingFeature.At(
                subject, $"{cluster} has Kubernetes {version}, which is too old.",
                cause: "The pods have an agent, which is a native sidecar.",
                remedy: $"Use Kubernetes 1.{FirstWithSidecars} or newer.");
        }
    }

    private static IEnumerable<Diagnostic> CheckStorageClasses(
        string subject, PreflightSpec needs, PreflightFacts facts)
    {
        foreach (var arguments in needs.Claims.GroupBy(pvc => pvc.StorageClass, pvc => pvc.Argument))
        {
            if (HasStorageClass(arguments.Key, facts) is not false)
                continue;

            var argument = string.Join(", ", arguments);
            var names = facts.StorageClasses!.Select(item => item.Name).Order(StringComparer.Ordinal).ToList();
            var known = $"The cluster has {Listed(names, "storage class", "storage classes")}.";
            if (arguments.Key is null)
            {
                yield return KubernetesErrors.SettingDoesNotFit.At(
                    subject, $"{argument} isn't set, and there is no default storage class.", cause: known,
                    remedy: "Set it, or give a class the annotation storageclass.kubernetes.io/is-default-class=true.");
            }
            else
            {
                yield return KubernetesErrors.SettingDoesNotFit.At(
                    subject, $"{argument} = \"{arguments.Key}\" doesn't exist.", cause: known,
                    remedy: "Name a class that exists, or create it.");
            }
        }
    }

    private static IEnumerable<Diagnostic> CheckNodePorts(
        string subject, string @namespace, PreflightSpec needs, PreflightFacts facts)
    {
        if (facts.NodePorts is not { } taken)
            yield break;
        foreach (var (argument, port, service) in needs.NodePorts)
        {
            // Our own Service may have the port already.
            var holder = taken.FirstOrDefault(item => item.Port == port
                && !(item.Namespace == @namespace && item.Service == service));
            if (holder is null)
                continue;
            yield return KubernetesErrors.SettingDoesNotFit.At(
                subject, $"{argument} = {port} is taken by Service {holder.Service} in namespace {holder.Namespace}.",
                remedy: "Choose another port from 30000 to 32767, or leave it out to let Kubernetes choose.");
        }
    }

    private static IEnumerable<Diagnostic> CheckCertificates(
        string subject, PreflightSpec needs, PreflightFacts facts)
    {
        if (facts.Certificates is not { } secrets)
            yield break;
        foreach (var (argument, name, hosts) in needs.Certificates)
        {
            if (secrets.First(secret => secret.Secret == name).ProblemFor(hosts, facts.Now) is not { } problem)
                continue;
            yield return KubernetesErrors.SettingDoesNotFit.At(
                subject, $"{argument} = \"{name}\" can't be used: {problem.Why}.", remedy: problem.Fix);
        }
    }

    /// <summary>"2 values: a, b", or "no value".</summary>
    public static string Listed(List<string> names, string one, string many)
    {
        if (names.Count == 0)
            return $"no {one}";
        return $"{names.Count} {(names.Count == 1 ? one : many)}: {Amounts.List(names, ListedNames)}";
    }
}
