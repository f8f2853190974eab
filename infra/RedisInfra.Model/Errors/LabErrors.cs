using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Errors;

/// <summary>
/// The errors of the lab and of the launcher <c>./redisinfra</c>. Scripts report most of them, by their codes.
/// </summary>
public static class LabErrors
{
    public static readonly DiagnosticDescriptor UnfitMachine = new(
        "RI6001",
        Text: "This machine can't run the lab.",
        Cause: "The lab needs root on Debian 12, some features of the kernel, and free disk space.",
        Remedy: "To create a local cluster instead, install kind (https://kind.sigs.k8s.io) and run "
            + "`kind create cluster`.");

    public static readonly DiagnosticDescriptor AnotherLab = new(
        "RI6002",
        Text: "Another lab is running, or another program listens on port 6443.",
        Cause: "A machine can only run one lab.",
        Remedy: "Stop the other lab or program.");

    public static readonly DiagnosticDescriptor NotInTheLab = new(
        "RI6005",
        Text: "The lab isn't running, or doesn't have the node, zone or image that was named.",
        Cause: "",
        Remedy: "Correct the name, or run `./redisinfra lab up`.");

    public static readonly DiagnosticDescriptor StartFailed = new(
        "RI6006",
        Text: "The lab didn't start.",
        Cause: "",
        Remedy: "Read its messages, and its logs in ~/.cache/redisinfra/lab/log. Then run `./redisinfra lab down` and "
            + "`./redisinfra lab up`.");

    public static readonly DiagnosticDescriptor PulumiSdk = new(
        "RI6011",
        Text: "The official Pulumi isn't available, or the stack was deployed with another SDK.",
        Cause: "Unless PulumiSdk is set, the stand-ins only deploy to a local cluster, and a stack keeps its SDK.",
        Remedy: "Give NuGet a source that has the packages Pulumi, Pulumi.Kubernetes and Pulumi.Random, and install "
            + "Pulumi: see docs/reference/command-line.md#the-pulumi-cli.");

    public static readonly DiagnosticDescriptor AnotherClusterIsConfigured = new(
        "RI6024",
        Text: "The kubeconfig names a Kubernetes cluster, so the command doesn't fall back to the lab.",
        Cause: "The deployment would go to the wrong cluster.",
        Remedy: "Start that cluster, or run `./redisinfra lab up` and set KUBECONFIG to the lab's kubeconfig. The dev "
            + "stack of the repository only goes to a remote cluster if you set kubernetes:context.");
}
