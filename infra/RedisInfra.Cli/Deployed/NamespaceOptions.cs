using System.CommandLine;
using RedisInfra.Cli.Engine;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deployed;

/// <summary>The options with which a command only needs a kubeconfig, and no project.</summary>
internal static class NamespaceOptions
{
    public static Option<string?> Namespace { get; } =
        new("--namespace", "-n") { Description = "Use this namespace, and no project or stack." };

    public static Option<string?> Context { get; } =
        new("--context") { Description = "With --namespace: the context of the kubeconfig. Default: the current one." };

    /// <summary>The chosen namespace; null if the command works on a stack.</summary>
    /// <exception cref="DiagnosticException">The options don't fit together.</exception>
    public static PodLocation? Read(ParseResult parsed)
    {
        if (Check(parsed) is { } violation)
            throw new DiagnosticException(violation);
        return parsed.GetValue(Namespace) is { } name ? new(name, parsed.GetValue(Context), Kubeconfig: null) : null;
    }

    /// <summary>Why the options don't fit together; null if they do.</summary>
    public static Diagnostic? Check(ParseResult parsed)
    {
        var @namespace = parsed.GetValue(Namespace);
        // To Kubernetes, an empty name means all namespaces.
        if (@namespace is "")
            return CommandLineErrors.InvalidOption.At("--namespace", "The name is empty.", remedy: "Name a namespace.");
        if (@namespace is not null && parsed.GetValue(CommonOptions.Stack) is not null)
        {
            return CommandLineErrors.InvalidOption.At(
                "--stack", "--namespace is set, too, although a stack names its own namespace.",
                remedy: "Remove one of the two options.");
        }

        if (@namespace is null && parsed.GetValue(Context) is not null)
        {
            return CommandLineErrors.InvalidOption.At(
                "--context", "This option needs --namespace, because a stack names its own cluster.",
                remedy: "Add --namespace.");
        }

        return null;
    }
}
