using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deploy;

/// <summary>
/// Makes sure that a Kubernetes cluster answers before anything is changed. If the stack or the user's kubeconfig names
/// a cluster, the lab is never used in its place: a deployment would go to the wrong cluster, and a destroy would
/// forget the objects in the right cluster. Only if no cluster is named, the lab is offered (or, with --yes, created).
/// </summary>
internal sealed class ClusterChooser(ILocalMachine machine)
{
    /// <summary>The context to use; null when a preview or a destroy continues without a cluster.</summary>
    /// <exception cref="DiagnosticException">RI4002 to RI4006 from the cluster, and the errors of the
    /// lab.</exception>
    public async Task<KubeContext?> EnsureAsync(ClusterRequest request, CancellationToken cancellationToken)
    {
        if (request is { IsDevStackOfClone: true, IsExplicit: false })
            await RefuseRemoteContextAsync(cancellationToken);

        try
        {
            return await machine.ReachAsync(new KubeTarget(request.Kubeconfig, request.Context), cancellationToken);
        }
        catch (DiagnosticException refused) when (request.IsExplicit || IsConfigured(refused))
        {
            if (request is { Operation: "destroy", ForgetsUnreachable: true })
            {
                request.Report($"No cluster answers ({refused.Diagnostics[0].Code}): its objects are only forgotten.");
                return null;
            }

            var isUnreachable = refused.Diagnostics.All(finding => finding.Is(KubernetesErrors.ApiServerUnreachable));
            if (request.Operation != "preview" || !isUnreachable)
            {
                var mayPreferLab = !request.IsExplicit && machine.CanUseLab;
                if (!mayPreferLab || await machine.FindLabObstacleAsync(cancellationToken) is not null)
                    throw;

                throw new DiagnosticException([.. refused.Diagnostics, LabNotUsed()]);
            }

            request.Report($"No cluster answers ({refused.Diagnostics[0].Code}): what depends on it is unknown until "
                + "deployed.");
            return null;
        }
        catch (DiagnosticException noCluster)
        {
            return await FallBackAsync(request, noCluster, cancellationToken);
        }
    }

    private async Task RefuseRemoteContextAsync(CancellationToken cancellationToken)
    {
        var current = await machine.FindCurrentContextAsync(cancellationToken);
        if (current is null || LocalCluster.IsLocal(current))
            return;

        var canRunLab = await machine.FindLabObstacleAsync(cancellationToken) is null;
        var local = canRunLab ? $"set KUBECONFIG={machine.LabKubeconfig}" : "run `kind create cluster`";
        throw new DiagnosticException(LabErrors.AnotherClusterIsConfigured.At(
            "stack \"dev\"",
            $"The current context \"{current.Name}\" at {current.Server} doesn't look like a cluster on this machine.",
            cause: "Unless it names a context, this stack only goes to the lab, kind, minikube, k3d or Docker Desktop.",
            remedy: $"For a local cluster, {local}, and try again. If you do mean that context, run "
                + $"`./redisinfra config set kubernetes:context {current.Name} --stack dev` first."));
    }

    /// <summary>
    /// Whether the user's kubeconfig names a cluster. A kubeconfig without a current context doesn't.
    /// </summary>
    private bool IsConfigured(DiagnosticException refused) =>
        machine.HasKubeconfig && !refused.Diagnostics.Any(finding => finding.Is(KubernetesErrors.NoContext));

    private Diagnostic LabNotUsed() => LabErrors.AnotherClusterIsConfigured.At(
        "lab",
        remedy: $"Start that cluster, or run `./redisinfra lab up` and set KUBECONFIG={machine.LabKubeconfig}.");

    private async Task<KubeContext?> FallBackAsync(
        ClusterRequest request, DiagnosticException noCluster, CancellationToken cancellationToken)
    {
        if (machine.CanUseLab && await machine.IsLabUpAsync(cancellationToken))
        {
            request.Report("No cluster is configured: using the lab that runs on this machine.");
        }
        else if (request.Operation == "preview")
        {
            request.Report("No cluster is configured: what depends on it is unknown until deployed.");
            return null;
        }
        else if (!machine.CanUseLab)
        {
            throw noCluster;
        }
        else
        {
            await StartLabAsync(request, noCluster, cancellationToken);
        }

        machine.UseLab();
        return await machine.ReachAsync(new KubeTarget(), cancellationToken);
    }

    private async Task StartLabAsync(
        ClusterRequest request, DiagnosticException noCluster, CancellationToken cancellationToken)
    {
        if (await machine.FindLabObstacleAsync(cancellationToken) is { } obstacle)
            throw new DiagnosticException([.. noCluster.Diagnostics, obstacle]);

        const string Offer = "No cluster is configured. Create a lab on this machine (about a minute the first time, "
            + "later seconds) and deploy to it?";
        var agreed = request.Yes || (request.MayAsk && await machine.AskAsync(Offer, cancellationToken));
        if (!agreed)
        {
            throw new DiagnosticException([.. noCluster.Diagnostics, CommandLineErrors.NeedsConfirmation.At(
                "lab", "A lab can be created on this machine, but that needs a confirmation.",
                remedy: "Run `./redisinfra lab up`, add --yes, or set kubernetes:context to a cluster that answers.")]);
        }

        request.Report("No cluster is configured: creating and starting the lab on this machine.");
        if (!await machine.StartLabAsync(request.Report, cancellationToken))
            throw new DiagnosticException(LabErrors.StartFailed.At("lab"));
    }
}

/// <summary>An operation on a stack, with everything that decides which cluster it uses.</summary>
/// <param name="Operation">"up", "preview", "refresh" or "destroy".</param>
/// <param name="Kubeconfig">The kubeconfig in the stack's configuration; null: none.</param>
/// <param name="Context">The context in the stack's configuration; null: none.</param>
/// <param name="Yes">Whether --yes was given: nothing is asked.</param>
/// <param name="MayAsk">Whether there is a terminal to ask at.</param>
/// <param name="Report">Shows the user one line.</param>
internal sealed record ClusterRequest(
    string Operation, string? Kubeconfig, string? Context, bool Yes, bool MayAsk, Action<string> Report)
{
    /// <summary>Whether the user has said that objects of a cluster that doesn't answer may be forgotten.</summary>
    public bool ForgetsUnreachable { get; init; }

    /// <summary>Whether this is the stack of README's first command, which people run just to try RedisInfra.</summary>
    public bool IsDevStackOfClone { get; init; }

    /// <summary>Whether the stack's configuration names a cluster. In that case no other cluster is used.</summary>
    public bool IsExplicit => Kubeconfig is not null || Context is not null;
}
