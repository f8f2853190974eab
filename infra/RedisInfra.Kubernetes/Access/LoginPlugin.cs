using System.ComponentModel;
using System.Diagnostics;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

/// <summary>
/// A program that the kubeconfig logs in with (users: exec). The library's support for it isn't used: it splits
/// arguments at their spaces, runs the program for each client, and hides the program's error messages.
/// </summary>
internal sealed class LoginPlugin(string context, JsonObject exec, JsonObject cluster) : RenewedLogin(null)
{
    protected override async Task<JsonObject> RenewAsync(CancellationToken cancellationToken)
    {
        using var process = Start();
        process.StandardInput.Close();
        var output = process.StandardOutput.ReadToEndAsync(cancellationToken);
        var error = process.StandardError.ReadToEndAsync(cancellationToken);
        try
        {
            await process.WaitForExitAsync(cancellationToken);
        }
        catch (OperationCanceledException)
        {
            process.Kill(entireProcessTree: true);
            throw;
        }

        var program = process.StartInfo.FileName;
        if (process.ExitCode != 0)
        {
            throw KubeErrors.LoginFailed(
                context, program, await error is { Length: > 0 } errors ? errors : $"exit code {process.ExitCode}");
        }

        try
        {
            return (JsonNode.Parse(await output) as JsonObject)?.Map("status") ?? throw new JsonException();
        }
        catch (JsonException)
        {
            // The output may contain a token, so it isn't shown.
            throw KubeErrors.LoginFailed(context, program, "it printed no ExecCredential");
        }
    }

    private Process Start()
    {
        var command = exec.Text("command") ?? "";
        var info = new ProcessStartInfo(
            command, (exec["args"] as JsonArray ?? []).Select(argument => (string?)argument ?? ""))
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var variable in exec.Items("env"))
            info.Environment[variable.Text("name") ?? ""] = (string?)variable["value"];

        info.Environment["KUBERNETES_EXEC_INFO"] = Info();
        try
        {
            return Process.Start(info)!;
        }
        catch (Exception exception) when (exception is Win32Exception or InvalidOperationException)
        {
            throw KubeErrors.NoPlugin(context, command, exec.Text("installHint"));
        }
    }

    /// <summary>
    /// The information for a plugin: https://kubernetes.io/docs/reference/config-api/client-authentication.v1.
    /// </summary>
    private string Info()
    {
        var spec = new JsonObject { ["interactive"] = false };
        if (exec.Text("provideClusterInfo") == "true")
        {
            var clusterInfo = new JsonObject
            {
                ["insecure-skip-tls-verify"] = cluster.Text("insecure-skip-tls-verify") == "true",
            };
            foreach (var key in new[] { "server", "tls-server-name", "proxy-url", "certificate-authority-data" })
                clusterInfo[key] = cluster.Text(key);

            clusterInfo["certificate-authority-data"] ??= cluster.Text("certificate-authority") is { } file
                ? Convert.ToBase64String(File.ReadAllBytes(file)) : null;
            clusterInfo["config"] = cluster.Items("extensions")
                .FirstOrDefault(item => item.Text("name") == "client.authentication.k8s.io/exec")
                ?["extension"]?.DeepClone();
            spec["cluster"] = clusterInfo;
        }

        return new JsonObject
        {
            ["kind"] = "ExecCredential",
            ["apiVersion"] = exec.Text("apiVersion"),
            ["spec"] = spec,
        }.ToJsonString();
    }
}
