using RedisInfra.Kubernetes;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Cli.Deploy;

/// <summary>
/// Makes sure that a Kubernetes cluster answers before anything is changed. A cluster that the stack or the user's
/// kubeconfig names must answer itself: with the lab in its place, a deployment would go to the wrong cluster, and a
/// destroy would forget what exists in the right one. The lab is only offered (with --yes: created) when no cluster is
/// named.
/// </summary>
internal sealed class ClusterGuard(IClusterProbe probe)
{
    private const string NoContext = "RI4003";
    private const string NoAnswer = "RI4005";

    /// <summary>The context to use; null when a preview or a destroy continues without a cluster.</summary>
    /// <exception cref="DiagnosticException">RI4001 to RI4006 from the cluster, RI6020 to RI6022 and RI6024 about the
    /// lab.</exception>
    public async Task<KubeContext?> EnsureAsync(ClusterRequest request, CancellationToken cancellationToken)
    {
        try
        {
            return await probe.ReachAsync(new KubeTarget(request.Kubeconfig, request.Context), cancellationToken);
        }
        catch (DiagnosticException refused) when (request.IsExplicit || IsConfigured(refused))
        {
            if (request is { Operation: "destroy", ForgetsUnreachable: true })
            {
                request.Report($"No cluster answers ({refused.Diagnostics[0].Code}): its objects are only forgotten.");
                return null;
            }

            if (request.Operation != "preview" || refused.Diagnostics.Any(d => d.Code != NoAnswer))
            {
                if (request.IsExplicit || probe.IsWithoutLab)
                    throw;

                throw new DiagnosticException([.. refused.Diagnostics, NotTheLab()]);
            }

            request.Report($"No cluster answers ({refused.Diagnostics[0].Code}): what depends on it is unknown until "
                + "deployed.");
            return null;
        }
        catch (DiagnosticException none)
        {
            return await FallBackAsync(request, none, cancellationToken);
        }
    }

    /// <summary>A kubeconfig without a current context names no cluster.</summary>
    private bool IsConfigured(DiagnosticException refused) =>
        probe.HasKubeconfig && refused.Diagnostics.All(d => d.Code != NoContext);

    private Diagnostic NotTheLab() => new(
        "RI6024", "lab", "it is only used when no cluster is configured", "the kubeconfig names one",
        $"Start that cluster, or for the lab run ./redisinfra lab up and set KUBECONFIG={probe.LabKubeconfig}");

    private async Task<KubeContext?> FallBackAsync(
        ClusterRequest request, DiagnosticException none, CancellationToken cancellationToken)
    {
        if (!probe.IsWithoutLab && await probe.IsLabUpAsync(cancellationToken))
        {
            request.Report("No cluster is configured: using the lab that runs on this machine.");
        }
        else if (request.Operation == "preview")
        {
            request.Report("No cluster is configured: what depends on it is unknown until deployed.");
            return null;
        }
        else if (probe.IsWithoutLab)
        {
            throw none;
        }
        else
        {
            await StartLabAsync(request, none, cancellationToken);
        }

        probe.UseLab();
        return await probe.ReachAsync(new KubeTarget(), cancellationToken);
    }

    private async Task StartLabAsync(
        ClusterRequest request, DiagnosticException none, CancellationToken cancellationToken)
    {
        if (await probe.FindLabObstacleAsync(cancellationToken) is { } obstacle)
        {
            throw new DiagnosticException([.. none.Diagnostics, new Diagnostic(
                "RI6020", "lab", "it would be created, as no cluster is configured",
                    $"this machine can't run it: {obstacle.TrimEnd('.')}",
                "Set kubernetes:context or KUBECONFIG to a cluster that answers")]);
        }

        const string Offer = "No cluster is configured. Create a lab on this machine (about a minute the first time, "
            + "later seconds) and deploy to it?";
        var agreed = request.Yes || (request.MayAsk && await probe.AskAsync(Offer, cancellationToken));
        if (!agreed)
        {
            throw new DiagnosticException([.. none.Diagnostics, new Diagnostic(
                "RI6021", "lab", "it can be created on this machine", "that needs a confirmation",
                "Run ./redisinfra lab up, add --yes, or set kubernetes:context to a cluster that answers")]);
        }

        request.Report("No cluster is configured: creating and starting the lab on this machine.");
        if (!await probe.StartLabAsync(request.Report, cancellationToken))
        {
            throw new DiagnosticException(new Diagnostic(
                "RI6022", "lab", "the deployment needs it", "it didn't start",
                "Read its messages above, then run ./redisinfra lab up"));
        }
    }
}
