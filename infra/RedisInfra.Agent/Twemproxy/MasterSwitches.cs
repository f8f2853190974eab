using RedisInfra.Admin.Resp;

namespace RedisInfra.Agent;

/// <summary>Listens to Sentinels, so that a proxy asks for a new master as soon as they announce one.</summary>
internal sealed class MasterSwitches
{
    /// <summary>A connection to a node that has failed stays open without a word, so each one is renewed.</summary>
    private static readonly TimeSpan s_listenFor = TimeSpan.FromMinutes(5);

    private readonly Dictionary<(string Host, int Port), Task> _listening = [];
    private readonly Pause _pause = new();

    /// <summary>Ends when one of the Sentinels says anything, or after the time.</summary>
    public Task WaitAsync(IEnumerable<(string Host, int Port)> sentinels, TimeSpan time)
    {
        foreach (var sentinel in sentinels)
        {
            // The delay: one that answers and hangs up mustn't cause a busy loop.
            if (_listening.GetValueOrDefault(sentinel) is not { IsCompleted: false })
                _listening[sentinel] = Task.WhenAll(ListenAsync(sentinel.Host, sentinel.Port), Task.Delay(time));
        }

        return _pause.WaitAsync(time);
    }

    private Task<string?> ListenAsync(string host, int port) => Network.OrNullAsync<string>(s_listenFor, async token =>
    {
        using var socket = await Network.ConnectAsync(host, port, token);
        await socket.SendAsync(ProxyShards.Login.Command.Encoded, token);
        await socket.SendAsync(RespCommand.Of("SUBSCRIBE", "+switch-master").Encoded, token);
        var output = new byte[512];
        while (await socket.ReceiveAsync(output, token) > 0)
            _pause.End();
        return null;
    });
}
