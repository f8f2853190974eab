using System.Text.Json.Nodes;
using RedisInfra.Model.Errors;

namespace RedisInfra.Model.Takeover;

/// <summary>Decides what a takeover means for the Services of the source.</summary>
/// <param name="Request">The declared takeover.</param>
/// <param name="Source">The source.</param>
/// <param name="Directory">Its namespace.</param>
/// <param name="Aliases">The declared aliases, each with its Service if that exists.</param>
public sealed record ClientRules(
    TakeoverRequest Request, Installation Source, PodDirectory Directory, IReadOnlyList<Alias> Aliases)
{
    private IEnumerable<ServerLocation> Places => Source.Servers.Select(server => server.Location);

    private IEnumerable<JsonObject> Switched => Aliases.Select(alias => alias.Service).OfType<JsonObject>();

    /// <param name="knowsPassword">Whether the deployment accepts the passwords of the source's clients.</param>
    /// <param name="isTls">Whether the source uses TLS.</param>
    public ClientFindings Check(bool knowsPassword, bool isTls)
    {
        var existing = Aliases.Where(alias => alias.Service is not null).ToList();
        List<string> changes = [.. existing.SelectMany(alias => alias.Plan.Changes)];
        if (existing.Count == 0)
            changes.Add("they must use a new address, unless you name their Service in aliases");
        if (!knowsPassword)
            changes.Add("they must use another password, unless password and sentinelPassword are the old ones");
        if (isTls && Request.Target.HasOwnCa)
            changes.Add("they must trust a new CA, unless you set tls.secret or tls.issuer");
        var left = Directory.ServicesOf(Source)
            .Except(Aliases.Where(alias => alias.Namespace == Directory.Namespace).Select(alias => alias.Name));
        var sets = Directory.StatefulSetsOf(Source).ToList();
        return new(
            [
                .. from alias in existing
                   let why = alias.Plan.Refusal ?? LeadsElsewhere(alias.Namespace, alias.Service!)
                   where why is not null
                   select TakeoverErrors.ServiceNotSwitchable.At(
                       Request.Target.Name, $"The Service {alias} can't be switched: {why}."),
            ],
            changes,
            [
                .. left.Select(name => $"the Service {name} isn't in aliases, so its clients stay at the old servers"),
                .. sets.Select(name => $"after the switch, the StatefulSet {name} keeps its pods, but starts none"),
                .. Switched.Any(IsSynced)
                    ? ["Argo CD or Flux manages a Service. Stop its sync first, or it sets the Service back"]
                    : Array.Empty<string>(),
            ])
        {
            Advice = Advice(),
            StatefulSets = sets,
            Proxies =
            [
                .. from service in Source.Ring is null ? [] : Switched
                   where Directory.PodsOf(service).Any() && Directory.PodsOf(service).All(IsProxy)
                       && !Directory.Behind(service).Any(place => Places.Any(one => one.Host == place.Host))
                   select string.Join(
                       ',', service["spec"]!["selector"]!.AsObject().Select(label => $"{label.Key}={label.Value}")),
            ],
        };
    }

    private string Advice()
    {
        if ((Request.Deployment ?? Directory.DeploymentOf(Source.Masters[0].Location)) is { } old)
        {
            return $"To remove {old}, make sure that an update has run with keepServices on it. Then remove it from "
                + "the program, together with takeOver.";
        }

        if (Directory.Workloads(Places).ToList() is not [_, ..] workloads)
            return "Stop the old servers when you no longer need their data. Then remove takeOver.";

        // This is only shown after the switch, when the copy has been compared with the source.
        var evidence = Directory.WorkloadsHaveOtherPods(Places)
            ? Evidence.None
            : Evidence.SeenCopy(Request.Target.Name);
        return "An old server whose container restarts loses its fence, so remove them soon.\n"
            + $"{DestructiveAdvice.DeleteOldServers(Directory.Namespace, workloads, evidence)}.\n"
            + HelmAdvice()
            + "Then remove takeOver, and keep aliases.";
    }

    private string HelmAdvice()
    {
        var release = Switched.Select(one => (string?)one["metadata"]?["annotations"]?["meta.helm.sh/release-name"])
            .OfType<string>().FirstOrDefault();
        return release is null ? ""
            : "Don't run helm uninstall or helm upgrade yet: they would delete or reset the Services. "
                + $"{DestructiveAdvice.ForgetHelmRelease(Directory.Namespace, release)}.\n";
    }

    private static bool IsSynced(JsonObject service) => $"{service["metadata"]}" is var metadata
        && (metadata.Contains("argocd.argoproj.io/") || metadata.Contains("toolkit.fluxcd.io/"));

    /// <summary>A wrong name in aliases would take clients away from other servers, whose keys aren't copied.</summary>
    private string? LeadsElsewhere(string @namespace, JsonObject service)
    {
        var pods = Directory.PodsOf(service).Select(pod => (string)pod["metadata"]!["name"]!).ToList();
        var known = Places.Concat(Source.Unreachable.Select(silent => silent.Location)).Select(place => place.Host);
        return service["spec"]?["selector"] is null ? null
            : @namespace != Directory.Namespace ? "it isn't in the namespace of the source"
            : pods.Count == 0 || pods.Intersect(known).Any() || Directory.PodsOf(service).All(IsProxy) ? null
            : $"it leads to {pods[0]}, which is no server of the source and no proxy";
    }

    private bool IsProxy(JsonObject pod) => Request.Deployment is { } name
        ? (string?)pod["metadata"]?["labels"]?["app.kubernetes.io/instance"] == name
        : PodDirectory.IsProxy(pod);
}
