using RedisInfra.Model.Agents;

namespace RedisInfra.Kubernetes.Agents;

/// <summary>
/// The calls of agents, for pods from before there were agents. Only the update that replaces them needs it: without
/// it, that update couldn't check their data.
/// </summary>
public static class ScriptCalls
{
    private const string Folder = PodLayout.ConfigFolder;
    private const string Newer = "the files are from a newer Redis, or from Valkey";

    /// <summary>What scripts print when their pod has the new files, but no process that accepts clients.</summary>
    private static readonly string[] s_noServer =
        ["Connection refused", "the proxy is starting", "not served: ", "HAProxy does not answer"];

    /// <summary>The command for the container of the pod's server.</summary>
    public static string[] Command(AgentCall call) => call switch
    {
        AgentCall.GetStatus => ["cat", $"{PodLayout.RunFolder}/damaged"],
        AgentCall.Describe => Ask("INFO\nCLUSTER NODES\nCONFIG GET save\nCONFIG GET databases\nECHO end\n"),
        AgentCall.CheckUsers check => ["sh", $"{Folder}/access.sh", "check", check.Lines],
        AgentCall.CheckSettings check => ["sh", $"{Folder}/access.sh", "try", check.Lines],
        AgentCall.Reload reload => ["sh", $"{Folder}/access.sh", reload.Revision],
        AgentCall.FindDrift => ["sh", $"{Folder}/drift.sh"],
        AgentCall.RewriteLog rewrite => Ask(rewrite.IsFirst ? "CONFIG SET appendonly yes" : "BGREWRITEAOF"),
        AgentCall.Repair repair => ["sh", $"{Folder}/repair.sh", repair.Discard ? "discard" : ""],
        _ => throw new ArgumentOutOfRangeException(nameof(call)),
    };

    /// <summary>Reads the exit code and the output of <see cref="Command"/>.</summary>
    public static AgentReply Reply(AgentCall call, int code, string output)
    {
        var lines = output.Split('\n', StringSplitOptions.TrimEntries);
        var text = string.Join("; ", lines.Where(line => line != ""));
        var failure = new AgentReply(
            s_noServer.Any(text.Contains) ? AgentOutcome.NoServer : AgentOutcome.Unavailable, text);
        return (call, code) switch
        {
            // With 1, there is no such file.
            (AgentCall.GetStatus, 0 or 1) => AgentReply.Done with { Status = Status(code == 0 ? text : "") },
            (AgentCall.Describe, _) => Report(output, lines) is { } report ? AgentReply.Done with { Server = report }
                : Silence(lines.FirstOrDefault(line => line != "") ?? "no answer"),
            (AgentCall.RewriteLog, _) => text == "OK" || text.StartsWith("Background append", StringComparison.Ordinal)
                ? AgentReply.Done : new(AgentOutcome.Refused, text),
            (AgentCall.FindDrift, 0) =>
                AgentReply.Done with { Drift = [.. lines.Where(line => line != "").Distinct().Select(Change)] },
            (_, 0) => new(AgentOutcome.Done, text),
            (_, 1) => new(AgentOutcome.Refused, text),
            _ => failure,
        };
    }

    private static string[] Ask(string lines) =>
        ["sh", "-c", $"printf %s \"$0\" | timeout 8 sh {Folder}/cli.sh -h 127.0.0.1", lines];

    private static AgentStatus Status(string damage) => new(IsReady: false, damage)
    {
        Damage = damage is "" or Newer ? null : damage,
        LoadFailure = damage == Newer ? Newer : null,
    };

    private static AgentReply Silence(string first) => new(
        first.EndsWith("Connection refused", StringComparison.Ordinal) ? AgentOutcome.NoServer
            : AgentOutcome.Unavailable,
        first);

    private static ServerReport? Report(string output, string[] lines)
    {
        return !lines.Contains("end") || !output.Contains("role:", StringComparison.Ordinal) ? null : new(
            output, lines.FirstOrDefault(line => line.Contains(" myself,", StringComparison.Ordinal)) ?? "",
            After("save") is [>= '0' and <= '9', ..], int.TryParse(After("databases"), out var count) ? count : 0);

        string? After(string name) => lines.SkipWhile(line => line != name).ElementAtOrDefault(1);
    }

    private static ManualChange Change(string line) => line.Split(' ') switch
    {
        ["unsafe", var name, var value] => new(IsUser: false, name, value),
        var words => new(words[0] == "user", words[^1]),
    };
}
