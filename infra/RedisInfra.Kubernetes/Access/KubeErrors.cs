using RedisInfra.Model.Errors;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Kubernetes;

/// <summary>The findings about why a cluster can't be reached or used.</summary>
internal static class KubeErrors
{
    public static UnreachableException NoPlugin(string context, string command, string? hint) =>
        new(KubernetesErrors.LoginFailed.At(
            Context(context), $"The login program {command} wasn't found.",
            remedy: (hint is null ? "" : $"{OneLine(hint)}. ") + "Install the program, or add its folder to PATH."));

    public static UnreachableException NoKubeconfig(IReadOnlyList<string> paths, bool isDefault) =>
        new(KubernetesErrors.InvalidKubeconfig.At(
            isDefault ? "kubeconfig" : $"kubeconfig {string.Join(", ", paths)}",
            isDefault ? $"KUBECONFIG isn't set, and {paths[0]} doesn't exist." : "No such file exists.",
            remedy: "Set kubernetes:kubeconfig or KUBECONFIG to a file that exists."));

    public static UnreachableException BadKubeconfig(string? path, string error) =>
        new(KubernetesErrors.InvalidKubeconfig.At(
            Subject(path), $"The kubeconfig can't be read: {OneLine(error)}."));

    public static UnreachableException BadLogin(string context, string error) =>
        new(KubernetesErrors.InvalidKubeconfig.At(
            Context(context), $"The entries for its cluster and user can't be read: {OneLine(error)}.",
            remedy: "Repair these entries of the kubeconfig, or select another context."));

    public static UnreachableException NoContext(string? path, IReadOnlyList<string> known) =>
        new(KubernetesErrors.NoContext.At(
            Subject(path), $"No context is selected, and the kubeconfig has no current context ({Known(known)})."));

    public static UnreachableException UnknownContext(string name, IReadOnlyList<string> known)
    {
        var suggestion = Spelling.Nearest(name, known) is { } nearest ? $" Did you mean \"{nearest}\"?" : "";
        return new(KubernetesErrors.NoContext.At(
            Context(name), $"The kubeconfig has no such context ({Known(known)}).{suggestion}"));
    }

    public static UnreachableException NoServer(string context, string cluster) =>
        new(KubernetesErrors.InvalidKubeconfig.At(
            Context(context), $"The kubeconfig has no server for the cluster \"{cluster}\".",
            remedy: "Repair the entry of that cluster, or select another context."));

    public static UnreachableException NoAnswer(string context, string server, string reason) =>
        new(KubernetesErrors.ApiServerUnreachable.At(
            Context(context), $"The API server {server} is unreachable: {OneLine(reason)}."));

    public static UnreachableException Unauthorized(string context, string server, string reason) =>
        new(KubernetesErrors.LoginFailed.At(
            Context(context), $"The API server {server} refuses the credentials: {OneLine(reason)}."));

    public static UnreachableException LoginFailed(string context, string by, string output) =>
        new(KubernetesErrors.LoginFailed.At(Context(context), $"The login with {by} has failed: {OneLine(output)}."));

    public static DiagnosticException NotServed(string apiVersion, string kind, IReadOnlyList<string> served)
    {
        var text = served.Count == 0
            ? "The cluster serves no such kind."
            : $"The cluster serves this kind only as {string.Join(", ", served)}.";
        return new(KubernetesErrors.MissingFeature.At($"{apiVersion}/{kind}", text));
    }

    /// <summary>The text as one line of at most 400 characters.</summary>
    public static string OneLine(string text)
    {
        var line = string.Join("; ", text.Split('\n', StringSplitOptions.RemoveEmptyEntries
            | StringSplitOptions.TrimEntries).Distinct()).TrimEnd('.');
        return line.Length <= 400 ? line : line[..400] + "…";
    }

    // The text of a kubeconfig contains keys, so it isn't shown.
    private static string Subject(string? path) =>
        path is null || KubeconfigFiles.IsText(path) ? "kubeconfig" : $"kubeconfig {path}";

    private static string Known(IReadOnlyList<string> known) =>
        known.Count == 0 ? "it has none" : $"it has {string.Join(", ", known)}";

    private static string Context(string name) => $"context \"{name}\"";
}
