using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Kubernetes;

/// <summary>The findings RI4001 to RI4009: why a cluster can't be reached or used.</summary>
internal static class KubeErrors
{
    public static UnreachableException NoPlugin(string context, string command, string? hint) => Error(
        "RI4001", $"context \"{context}\"", $"its user logs in with the program {command}",
        "that program wasn't found",
        (hint is null ? "" : $"{OneLine(hint)}. ") + "Install it, or add its folder to PATH");

    public static UnreachableException NoKubeconfig(IReadOnlyList<string> paths, bool isDefault) => Error(
        "RI4002", isDefault ? "kubeconfig" : $"kubeconfig {string.Join(", ", paths)}",
        isDefault ? $"KUBECONFIG is not set, so {paths[0]} is used" : "it should contain the cluster's address",
        "no such file exists",
        "Set kubernetes:kubeconfig or KUBECONFIG to a file that exists");

    public static UnreachableException BadKubeconfig(string? path, string error) => Error(
        "RI4002", Place(path), "it should contain the cluster's address", $"it can't be read: {OneLine(error)}",
        "Repair the file or name another one");

    public static UnreachableException BadLogin(string context, string error) => Error(
        "RI4002", $"context \"{context}\"", "its entries are needed", $"they can't be read: {OneLine(error)}",
        "Repair the kubeconfig's entries for its cluster and user, or name another context");

    public static UnreachableException NoContext(string? path, IReadOnlyList<string> known) => Error(
        "RI4003", Place(path), "no context is named", $"the file has no current one ({Known(known)})",
        "Set kubernetes:context, or run kubectl config use-context");

    public static UnreachableException UnknownContext(string name, IReadOnlyList<string> known) => Error(
        "RI4003", $"context \"{name}\"", "it is needed", $"the kubeconfig has no such context ({Known(known)})",
        Spelling.Nearest(name, known) is { } near ? $"Did you mean \"{near}\"? If not, name one that exists"
            : "Name one that exists");

    public static UnreachableException NoServer(string context, string cluster) => Error(
        "RI4004", $"context \"{context}\"", $"its cluster is \"{cluster}\"", "the kubeconfig gives no server for it",
        "Repair the cluster's entry or name another context");

    public static UnreachableException NoAnswer(string context, string server, string reason) => Error(
        "RI4005", $"context \"{context}\"", $"its API server is {server}", $"it doesn't answer: {OneLine(reason)}",
        "Start the cluster, correct its entry in the kubeconfig, or name another context");

    public static UnreachableException Unauthorized(string context, string server, string reason) => Error(
        "RI4006", $"context \"{context}\"", $"{server} answers", $"it doesn't accept our login: {OneLine(reason)}",
        "Log in again or renew the kubeconfig's credentials");

    public static UnreachableException LoginFailed(string context, string by, string output) => Error(
        "RI4006", $"context \"{context}\"", $"its user logs in with {by}", $"that fails: {OneLine(output)}",
        "Log in again or renew the kubeconfig's credentials");

    public static DiagnosticException Forbidden(string who, string what, string place) => new(new Diagnostic(
        "RI4007", place, what, $"{who} doesn't have that right", "Ask the cluster's administrator for a Role with it"));

    public static DiagnosticException NotServed(string apiVersion, string kind, IReadOnlyList<string> served) =>
        new(new Diagnostic(
            "RI4008", $"{apiVersion}/{kind}", "an object of this kind is needed",
            served.Count == 0 ? "the cluster serves no such kind"
                : $"the cluster serves it only as {string.Join(", ", served)}",
            "Install what serves it, use a newer cluster, or write a version that is served"));

    /// <summary>The text as one line of at most 400 characters.</summary>
    public static string OneLine(string text)
    {
        var line = string.Join("; ", text.Split('\n', StringSplitOptions.RemoveEmptyEntries
            | StringSplitOptions.TrimEntries).Distinct()).TrimEnd('.');
        return line.Length <= 400 ? line : line[..400] + "…";
    }

    // The text of a kubeconfig contains keys, so it isn't shown.
    private static string Place(string? path) =>
        path is null || KubeconfigFiles.IsText(path) ? "kubeconfig" : $"kubeconfig {path}";

    private static string Known(IReadOnlyList<string> known) =>
        known.Count == 0 ? "it has none" : $"it has {string.Join(", ", known)}";

    private static UnreachableException Error(string code, string where, string what, string why, string fix) =>
        new(new Diagnostic(code, where, what, why, fix));
}
