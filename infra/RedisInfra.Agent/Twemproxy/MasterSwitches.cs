using System.Net;
using RedisInfra.Agent.Pods;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Twemproxy;

/// <summary>
/// Listens to Sentinels, so that a proxy asks for the new master as soon as a Sentinel announces a switch.
/// </summary>
internal sealed class MasterSwitches(Pod pod)
{
    /// <summary>
    /// A connection to a failed Kubernetes node stays open without any error, so each connection is renewed after this
    /// time.
    /// </summary>
    private static readonly TimeSpan s_connectionLifetime = TimeSpan.FromMinutes(5);

    private readonly Dictionary<DnsEndPoint, Task> _subscriptions = [];
    private readonly Pause _pause = new(pod.Time);

    /// <summary>Ends when one of the Sentinels sends anything, or after the interval.</summary>
    public Task WaitAsync(IEnumerable<DnsEndPoint> sentinels, TimeSpan interval)
    {
        foreach (var sentinel in sentinels)
        {
            // The delay prevents a busy loop if a Sentinel answers and then hangs up.
            if (_subscriptions.GetValueOrDefault(sentinel) is not { IsCompleted: false })
                _subscriptions[sentinel] = Task.WhenAll(SubscribeAsync(sentinel), Task.Delay(interval, pod.Time));
        }

        return _pause.WaitAsync(interval);
    }

    private Task SubscribeAsync(DnsEndPoint sentinel) =>
        Requests.TryAsync<string>(pod.Time, s_connectionLifetime, async deadline =>
        {
            await using var stream = await pod.Network.ConnectAsync(sentinel, deadline);
            await stream.WriteAsync(ProxyShards.LoginOf(pod).Command.Encoded, deadline);
            await stream.WriteAsync(RespCommand.Create("SUBSCRIBE", "+switch-master").Encoded, deadline);
            var buffer = new byte[512];
            while (await stream.ReadAsync(buffer, deadline) > 0)
                _pause.End();
            return null;
        });
}
