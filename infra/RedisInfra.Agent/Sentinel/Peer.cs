using System.Net;
using System.Net.Sockets;
using RedisInfra.Model.Agents;

namespace RedisInfra.Agent;

/// <summary>Another pod of the set.</summary>
internal sealed class Peer(Pod pod, string host)
{
    private static readonly TimeSpan s_answerWithin = TimeSpan.FromSeconds(1);

    /// <summary>One that was silent the last time mustn't slow a handover down.</summary>
    private static readonly TimeSpan s_afterSilence = TimeSpan.FromMilliseconds(100);

    private Task<IPAddress[]>? _lookup;
    private bool _hasAgentAnswered, _wasSilent;

    /// <summary>What it says now; null if it doesn't answer in time.</summary>
    public async Task<PeerMessage?> AskAsync(bool isSentinel, bool hasNews)
    {
        var wasSilent = _wasSilent;
        var asking = TryAsync(isSentinel, hasNews);
        return !wasSilent || await Task.WhenAny(asking, Task.Delay(s_afterSilence)) == asking ? await asking : null;
    }

    private async Task<PeerMessage?> TryAsync(bool isSentinel, bool hasNews)
    {
        using var deadline = new CancellationTokenSource(s_answerWithin);
        var isAddressOld = _hasAgentAnswered;
        // A name is only looked up after a failure.
        if (!isAddressOld && _lookup is not { IsCompleted: false })
            _lookup = Network.LookUpAsync(host, CancellationToken.None);

        var answer = await Network.OrNullAsync(() => AskAgentAsync(hasNews, deadline.Token));
        _hasAgentAnswered = answer is not null;
        if (!isAddressOld)
            answer ??= await Network.OrNullAsync(() => AskServerAsync(isSentinel, deadline.Token));
        _wasSilent = answer is null && deadline.IsCancellationRequested;
        return answer;
    }

    private async Task<PeerMessage?> AskAgentAsync(bool hasNews, CancellationToken token)
    {
        var password = pod.Access.AdminPassword;
        var question = new PeerMessage(pod.Host, $"{Guid.NewGuid():N}") { HasNews = hasNews };
        using var socket = await ConnectAsync(PodLayout.PeerPort, token);
        await socket.SendAsync(question.Write(password), token);
        var line = await LineServer.ReadAsync(socket, PeerMessage.MaxBytes, [(byte)'\n'], token) ?? default;
        return PeerMessage.Read(line.Span, password) is { } answer && answer.Nonce == question.Nonce
            && answer.Host == host ? answer : null;
    }

    /// <summary>
    /// Its agent is restarting, or has another password. Without its term, a member's data can't be compared, so it
    /// only counts if it is a master.
    /// </summary>
    private async Task<PeerMessage?> AskServerAsync(bool isSentinel, CancellationToken token)
    {
        var port = pod.Access.InternalPort(isSentinel ? PodLayout.SentinelPort : PodLayout.ServerPort);
        await using var server = await Network.SignInAsAdminAsync(
            pod, host, connecting => ConnectAsync(port, connecting), token);
        var reader = new ReportReader(host, commands => server.ExecuteManyAsync(commands, token));
        return isSentinel ? new(host, "") { Sentinel = await reader.SentinelAsync(pod.MasterName, port) }
            : new(host, "") { Member = await reader.MemberAsync() is { IsMaster: true } master ? master : null };
    }

    private async Task<Socket> ConnectAsync(int port, CancellationToken token) =>
        await Network.ConnectAsync(await _lookup!.WaitAsync(token), port, token);
}
