using System.Globalization;
using System.Net;
using System.Text.Json;
using RedisInfra.Admin.Resp;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Servers;

namespace RedisInfra.Agent;

/// <summary>Answers the provider and the command line.</summary>
internal sealed class Calls(Pod pod, Supervisor supervisor)
{
    private const int MaxRequestBytes = 256 * 1024;
    private static readonly TimeSpan s_kubeletWritesWithin = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_lookAgain = TimeSpan.FromMilliseconds(50);

    private LocalServer Server => supervisor.Server;

    private Reloader Reloader => supervisor.Reloader;

    public Task ListenAsync() =>
        new LineServer(MaxRequestBytes, "\n"u8.ToArray(), async (request, _) => Write(await ReplyAsync(request)))
            .ListenAsync(pod.Address ?? IPAddress.Loopback, PodLayout.CallPort);

    private async Task<AgentReply> ReplyAsync(ReadOnlyMemory<byte> line)
    {
        try
        {
            if (Read(line.Span) is not { Credential: { } credential, Call: { } call })
                return new(AgentOutcome.Unavailable, $"build {Upgrade.Build} of its agent doesn't know this call");
            return AreEqual(credential, pod.Access.AdminPassword) ? await AnswerAsync(call)
                : new(AgentOutcome.Unavailable, "its agent has another password: it may not have the new Secret yet");
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            return exception switch
            {
                RedisConnectionException failure when LocalServer.IsClosed(failure) =>
                    new(AgentOutcome.NoServer, supervisor.Status.Reason),
                RedisErrorException error when Reloader.IsRefusal(error) => new(AgentOutcome.Refused, error.Error),
                FormatException => new(AgentOutcome.Refused, exception.Message),
                _ => new(AgentOutcome.Unavailable, exception.Message),
            };
        }
    }

    private async Task<AgentReply> AnswerAsync(AgentCall call) => call switch
    {
        AgentCall.GetStatus => AgentReply.Done with { Status = supervisor.Status },
        AgentCall.Describe => await DescribeAsync(),
        AgentCall.CheckUsers check => await supervisor.ChangeAsync(() => Reloader.CheckUsersAsync(check.Lines)),
        AgentCall.CheckSettings check => await Reloader.CheckSettingsAsync(check.Lines),
        AgentCall.Reload reload => await ReloadAsync(reload.Revision),
        AgentCall.FindDrift => await supervisor.ChangeAsync(Reloader.FindDriftAsync),
        AgentCall.RewriteLog rewrite => new(
            AgentOutcome.Done,
            (await Server.SendAsync(rewrite.IsFirst ? ["CONFIG", "SET", "appendonly", "yes"] : ["BGREWRITEAOF"])).Text),
        AgentCall.Repair repair =>
            await supervisor.ChangeAsync(() => Task.FromResult(supervisor.Repair(repair.Discard))),
        _ => throw new ArgumentOutOfRangeException(nameof(call)),
    };

    private async Task<AgentReply> DescribeAsync()
    {
        var (info, settings) = (await Server.SendAsync("INFO"), await Server.SettingsAsync("save", "databases"));
        var nodes = pod.Kind == ServerKind.Cluster // It may refuse while it loads its data.
            && await Server.SendManyAsync([RespCommand.Of("CLUSTER", "NODES")]) is [{ IsError: false } all]
            ? all.Text : "";
        return AgentReply.Done with
        {
            Server = new(
                info.Text, nodes, settings.GetValueOrDefault("save", "") != "",
                int.Parse(settings.GetValueOrDefault("databases", "0"), CultureInfo.InvariantCulture)),
        };
    }

    private async Task<AgentReply> ReloadAsync(string revision)
    {
        for (var waited = TimeSpan.Zero; pod.Access.Revision != revision; waited += s_lookAgain)
        {
            if (waited > s_kubeletWritesWithin)
                return new(AgentOutcome.Unavailable, "the kubelet hasn't written the new Secret yet");
            await Task.Delay(s_lookAgain);
        }

        return await supervisor.ChangeAsync(async () =>
        {
            await Reloader.ReloadAsync(setsBack: true);
            Log.Write("reload", $"an update asks for revision {revision}");
            return AgentReply.Done;
        });
    }

    private static AgentRequest? Read(ReadOnlySpan<byte> line)
    {
        try
        {
            return JsonSerializer.Deserialize(line, AgentJson.Default.AgentRequest);
        }
        catch (Exception exception) when (exception is JsonException or NotSupportedException)
        {
            return null;
        }
    }

    private static byte[] Write(AgentReply reply) =>
        [.. JsonSerializer.SerializeToUtf8Bytes(reply, AgentJson.Default.AgentReply), (byte)'\n'];

    /// <summary>Takes the same time wherever they differ.</summary>
    private static bool AreEqual(string given, string secret) =>
        secret != "" && given.Length == secret.Length
        && given.Zip(secret).Aggregate(0, (differences, pair) => differences | (pair.First ^ pair.Second)) == 0;
}
