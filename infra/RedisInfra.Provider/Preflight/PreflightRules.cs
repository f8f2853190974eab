using System.Collections.Immutable;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>Finds what the cluster lacks. Pure. A missing answer of the cluster isn't a finding.</summary>
internal static class PreflightRules
{
    public const string BudgetVersion = "policy/v1";

    private const int FirstWithSidecars = 29;
    private const int ListedNames = 8;
    private const string Namespaces = "namespaces";

    public static ImmutableArray<Diagnostic> Evaluate(
        string subject, string @namespace, PreflightInputs needs, PreflightFacts facts)
    {
        var found = ImmutableArray.CreateBuilder<Diagnostic>();
        void Add(string code, string what, string why, string fix) => found.Add(new(code, subject, what, why, fix));

        var isThere = CheckNamespace(@namespace, needs, facts, Add);
        // A namespace that doesn't exist has no rights of its own, and one that exists doesn't have to be created.
        CheckRights(@namespace, facts, right => isThere != (right.Resource == Namespaces), Add);
        foreach (var image in needs.Images.GroupBy(image => image.Name, image => image.Argument))
        {
            if (ImageName.Problem(image.Key) is not { } problem)
                continue;
            Add("RI4605", $"{string.Join(", ", image)} = \"{image.Key}\"", problem,
                "Write it as repository:tag");
        }
        if (needs.ClusterDomain is { } domain && facts.ClusterDomain.TryGet(out var real) && real.Length > 0
            && domain.TrimEnd('.') != real)
        {
            Add("RI4609", $"ClusterDomain = \"{domain}\"",
                $"the names of pods end with {real} in the cluster of context \"{facts.Context}\"",
                $"Set it to {real}: otherwise servers can't be found by their names");
        }
        if (facts.BudgetVersions.TryGet(out var versions) && !versions.Contains(BudgetVersion))
        {
            Add("RI4616", $"it creates a PodDisruptionBudget in {BudgetVersion}",
                $"the cluster of context \"{facts.Context}\" doesn't have this version",
                "Use Kubernetes 1.21 or newer");
        }
        if (facts.Version.TryGet(out var version) && version.Split('.') is ["v1", var minor, ..]
            && int.TryParse(minor, out var number) && number < FirstWithSidecars)
        {
            Add("RI4618", "its pods have an agent, which is a native sidecar",
                $"the cluster of context \"{facts.Context}\" has Kubernetes {version}",
                $"Use Kubernetes 1.{FirstWithSidecars} or newer");
        }
        foreach (var places in needs.Places)
            PlaceRules.Check(places, facts, Add);
        foreach (var claim in needs.Claims.GroupBy(claim => claim.StorageClass, claim => claim.Argument))
            CheckStorageClass(claim.Key, string.Join(", ", claim), facts, Add);
        CheckNodePorts(@namespace, needs, facts, Add);
        CheckCertificates(needs, facts, Add);
        return found.ToImmutable();
    }

    /// <summary>Findings about changes that would leave data behind.</summary>
    public static IEnumerable<Diagnostic> Changed(string subject, PreflightInputs old, PreflightInputs needs) =>
        from argument in needs.Immutable.Keys.Order(StringComparer.Ordinal)
        let stands = old.Immutable.GetValueOrDefault(argument)
        let declared = needs.Immutable[argument]
        where stands is not null && stands != declared
        select new Diagnostic(
            "RI4607", subject, $"{argument} would change from {stands} to {declared}",
            argument == "MasterName" ? "Sentinels with different names for the master can't agree on a failover"
                : "the data would stay behind, and all pods would start without it",
            $"Leave it at {stands}, or declare another deployment with takeOver: docs/how-to/change-topology.md. "
            + DestructiveAdvice.DestroyDeployment());

    /// <summary>Whether the cluster has the storage classes that are needed; null when that isn't known.</summary>
    public static bool? HasStorageClasses(PreflightInputs needs, PreflightFacts facts)
    {
        var answers = needs.Claims.Select(claim => HasStorageClass(claim.StorageClass, facts)).ToList();
        if (answers.Contains(false))
            return false;
        return answers.Contains(null) ? null : true;
    }

    private static bool? HasStorageClass(string? name, PreflightFacts facts)
    {
        if (name is "")
            return true;
        if (!facts.StorageClasses.TryGet(out var classes))
            return null;
        if (classes.Any(item => name is null ? item.IsDefault : item.Name == name))
            return true;
        return facts.VolumeClasses.TryGet(out var volumes) && volumes.Contains(name ?? "");
    }

    private static bool CheckNamespace(
        string @namespace, PreflightInputs needs, PreflightFacts facts,
        Action<string, string, string, string> add)
    {
        if (!facts.Namespace.TryGet(out var phase) || phase == "Active")
            return true;
        if (phase == "Terminating")
        {
            add("RI4601", $"Namespace = \"{@namespace}\"",
                "it is being deleted, so nothing can be created in it", "Wait until it is gone and create it again");
            return false;
        }
        if (needs.IsNamespaceDeclared || needs.CreatesNamespace)
            return false;
        add("RI4601", $"Namespace = \"{@namespace}\"",
            $"the cluster of context \"{facts.Context}\" has no such namespace",
            "Set createNamespace: true (in a program, CreateNamespace = true), or name one that exists");
        return false;
    }

    private static void CheckRights(
        string @namespace, PreflightFacts facts, Func<MissingRight, bool> isNeeded,
        Action<string, string, string, string> add)
    {
        if (!facts.Rights.TryGet(out var missing))
            return;
        foreach (var scope in missing.Where(isNeeded).GroupBy(right => right.IsClusterWide).OrderBy(group => group.Key))
        {
            // "create, patch configmaps; list pods"
            var needed = scope.GroupBy(right => right.Resource, StringComparer.Ordinal)
                .GroupBy(
                    right => string.Join(", ", right.Select(item => item.Verb)), right => right.Key,
                    StringComparer.Ordinal)
                .Select(group => $"{group.Key} {string.Join(", ", group)}");
            var place = scope.Key ? "in the whole cluster" : $"in namespace \"{@namespace}\"";
            add("RI4007", $"it needs to {string.Join("; ", needed)} {place}",
                $"the user of context \"{facts.Context}\" doesn't have these rights",
                $"Ask the cluster's administrator for a {(scope.Key ? "ClusterRole" : "Role")} with these rights");
        }
    }

    private static void CheckStorageClass(
        string? name, string argument, PreflightFacts facts, Action<string, string, string, string> add)
    {
        if (HasStorageClass(name, facts) is not false)
            return;
        var names = facts.StorageClasses.Value!.Select(item => item.Name).Order(StringComparer.Ordinal).ToList();
        var known = $"the cluster has {Listed(names, "storage class", "storage classes")}";
        if (name is not null)
        {
            add("RI4603", $"{argument} = \"{name}\"", known,
                "Name one that exists, or create it");
        }
        else
        {
            add("RI4603", $"the default storage class is needed ({argument} isn't set)",
                $"{known}{(names.Count == 0 ? "" : ", and none of them is the default")}",
                "Set it, or mark a class as default "
                + "(annotation storageclass.kubernetes.io/is-default-class=true)");
        }
    }

    private static void CheckNodePorts(
        string @namespace, PreflightInputs needs, PreflightFacts facts,
        Action<string, string, string, string> add)
    {
        if (!facts.NodePorts.TryGet(out var taken))
            return;
        foreach (var (argument, port, service) in needs.NodePorts)
        {
            // Our own Service may have the port already.
            var holder = taken.FirstOrDefault(item => item.Port == port
                && !(item.Namespace == @namespace && item.Service == service));
            if (holder is null)
                continue;
            add("RI4604", $"{argument} = {port}",
                $"Service {holder.Service} in namespace {holder.Namespace} has it",
                "Choose another port from 30000 to 32767, or leave it out: then Kubernetes chooses one");
        }
    }

    private static void CheckCertificates(
        PreflightInputs needs, PreflightFacts facts, Action<string, string, string, string> add)
    {
        if (!facts.Certificates.TryGet(out var secrets))
            return;
        foreach (var (argument, name, hosts) in needs.Certificates)
        {
            if (secrets.First(secret => secret.Secret == name).ProblemFor(hosts, facts.Now) is var (why, fix))
                add("RI4617", $"{argument} = \"{name}\"", why, fix);
        }
    }

    /// <summary>"2 values: a, b", or "no value".</summary>
    public static string Listed(List<string> names, string one, string many)
    {
        if (names.Count == 0)
            return $"no {one}";
        var text = string.Join(", ", names.Take(ListedNames));
        return $"{names.Count} {(names.Count == 1 ? one : many)}: {text}{(names.Count > ListedNames ? ", …" : "")}";
    }
}
