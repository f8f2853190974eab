using System.Reflection;
using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;
using RedisInfra.Cli.Deployed;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Engine;

/// <summary>
/// The SDK and the plugins that deploy, and what they may do unless the user has asked for them:
/// docs/adr/0001-one-engine.md.
/// </summary>
/// <param name="Name">"official" or "stand-ins".</param>
/// <param name="IsRequested">Whether the user has set <see cref="Variable"/>.</param>
internal sealed record PulumiSdk(string Name, bool IsRequested)
{
    public const string Variable = "PulumiSdk";

    /// <summary>The input that the stand-in Kubernetes provider adds to its own resource in the state.</summary>
    private const string StandInMark = "standIn";

    /// <summary>What this program was built with.</summary>
    public static PulumiSdk Current { get; } = new(
        typeof(PulumiSdk).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>()
            .Single(metadata => metadata.Key == Variable).Value!,
        IsRequested: Environment.GetEnvironmentVariable(Variable) is { Length: > 0 });

    public bool IsOfficial => Name == "official";

    public bool IsFallback => !IsOfficial && !IsRequested;

    /// <summary>The stand-ins include a language host, so they only need Pulumi's executable.</summary>
    public Tool Cli => IsOfficial ? PulumiInstall.Whole : PulumiInstall.CliOnly;

    public string Description => IsOfficial ? "the official Pulumi" : "the stand-ins for Pulumi";

    /// <exception cref="DiagnosticException">RI6011: the other SDK has deployed the stack.</exception>
    public void RequireSameAsIn(JsonNode state)
    {
        var other = StateResource.AllIn(state)
            .Where(resource => resource.Type == "pulumi:providers:kubernetes")
            .Select(provider => this with { Name = provider.Inputs[StandInMark] is null ? "official" : "stand-ins" })
            .FirstOrDefault(used => used != this);
        if (IsRequested || other is null)
            return;

        throw new DiagnosticException(LabErrors.PulumiSdk.At(
            "the stack", $"It was deployed with {other.Description}, but this command would use {Description}.",
            cause: "Other providers would take over its resources.",
            remedy: IsOfficial
                ? $"Set {Variable}=stand-ins to go on as before, or set {Variable}=official for one `up` to switch."
                : $"Make the official Pulumi available, and set {Variable}=official."));
    }

    /// <summary>
    /// Refuses a stack's own cluster before anything runs. For deployments that name other clusters, and for plain
    /// <c>pulumi</c>, the stand-in Kubernetes provider does that.
    /// </summary>
    /// <param name="context">Null if the stack has none.</param>
    /// <exception cref="DiagnosticException">RI6011: the stand-ins would deploy to a remote cluster.</exception>
    public void RequireFitFor(KubeContext? context)
    {
        if (!IsFallback || context is null || LocalCluster.IsLocal(context))
            return;

        throw new DiagnosticException(LabErrors.PulumiSdk.At(
            $"context \"{context.Name}\"",
            $"The official Pulumi isn't available, and {context.Server} doesn't look like a cluster on this machine.",
            cause: "The stand-ins only deploy to the lab, kind, minikube, k3d or Docker Desktop."));
    }
}
