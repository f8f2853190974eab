using RedisInfra.Admin.Servers;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Slots;
using RedisInfra.Redis.Waiting;
using StackExchange.Redis;
using StackExchange.Redis.Configuration;

namespace RedisInfra.Admin.Cluster.Verification;

/// <summary>
/// Writes, reads and deletes one key on every shard with StackExchange.Redis, as applications do. The keys begin with
/// <c>redisinfra:verify:</c> and expire by themselves.
/// </summary>
internal sealed class ClientCheck(
    string cluster, ClusterConnections connections, Tunnel? tunnel, VerificationOptions options)
{
    private static readonly TimeSpan s_expiry = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Disables SUBSCRIBE, because a client that can subscribe opens a second connection to each member.
    /// </summary>
    private static readonly CommandMap s_withoutSubscribe = CommandMap.Create(["SUBSCRIBE"], available: false);

    /// <summary>The timeout for the commands with one key, and for the client's start.</summary>
    private static readonly TimeSpan s_useTimeout = TimeSpan.FromSeconds(5);

    public async Task<int> RunAsync(ObservedCluster observed, CancellationToken cancellationToken)
    {
        using var client = await ConnectAsync(observed, cancellationToken);
        var wait = new Wait("a client to use every shard", options.ClientTimeout, options.Poll, connections.Time);
        try
        {
            var database = client.GetDatabase();
            var prefix = $"redisinfra:verify:{Guid.NewGuid():N}:";
            var owners = observed.Live.Where(view => !view.Self.Slots.IsEmpty).ToList();
            await Task.WhenAll(owners.Select(owner => UntilAsync(owner.Member.Name, wait,
                () => UseKeyAsync(database, KeyIn(prefix, owner.Self.Slots)), cancellationToken)));
            return owners.Count;
        }
        finally
        {
            // No command is running, or it was given up; waiting for such a command would take the whole SyncTimeout.
            client.Close(allowCommandsToComplete: false);
        }
    }

    private async Task<ConnectionMultiplexer> ConnectAsync(
        ObservedCluster observed, CancellationToken cancellationToken)
    {
        // The client gives up a connection that is still opening when its retry policy allows the next attempt. With
        // the default policy, a tunnel that takes three seconds would never open.
        var timeToOpen = connections.Access.ConnectTimeout + TimeSpan.FromSeconds(1);
        var configuration = new ConfigurationOptions
        {
            ReconnectRetryPolicy = new LinearRetry((int)timeToOpen.TotalMilliseconds),
            AbortOnConnectFail = false,
            ConnectTimeout = (int)s_useTimeout.TotalMilliseconds,
            SyncTimeout = (int)s_useTimeout.TotalMilliseconds,
            User = connections.Access.User,
            Password = connections.Access.Password,
            ClientName = "redisinfra-verify",
            TieBreaker = "", // A key that a client looks for at every node; in a cluster it only causes redirections.
            CommandMap = s_withoutSubscribe,
            Tunnel = tunnel,
        };
        // Use the addresses that members announce. With other names, the client would connect to each member twice.
        foreach (var view in observed.Live)
            configuration.EndPoints.Add(view.Self.Ip, view.Self.Port);
        var connecting = ConnectionMultiplexer.ConnectAsync(configuration);
        try
        {
            return await connecting.WaitAsync(cancellationToken);
        }
        catch (OperationCanceledException)
        {
            _ = connecting.ContinueWith(async late => (await late).Close(allowCommandsToComplete: false),
                CancellationToken.None, TaskContinuationOptions.OnlyOnRanToCompletion, TaskScheduler.Default);
            throw;
        }
    }

    private static async Task UseKeyAsync(IDatabase database, string key)
    {
        var value = Guid.NewGuid().ToString("N");
        await database.StringSetAsync(key, value, s_expiry);
        string? read = await database.StringGetAsync(key);
        await database.KeyDeleteAsync(key);
        if (read != value)
            throw new TimeoutException($"{key} was written but read back as something else");
    }

    /// <summary>
    /// Retries an action, because right after forming, masters may refuse writes for a moment, and the client may know
    /// outdated roles.
    /// </summary>
    private async Task UntilAsync(string member, Wait wait, Func<Task> use, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                await use().WaitAsync(s_useTimeout, connections.Time, cancellationToken);
                return;
            }
            catch (Exception exception) when (exception is RedisException or TimeoutException)
            {
                if (!await wait.TryPauseAsync(cancellationToken))
                {
                    var failure = ClusterErrors.VerificationFailed.At(
                        $"Redis Cluster \"{cluster}\"",
                        $"The members agree, but a client can't write and read on the shard of {member}: "
                            + $"{exception.Message.TrimEnd('.')}.");
                    throw new StoppedException([failure], exception);
                }
            }
        }
    }

    private static string KeyIn(string prefix, SlotSet slots)
    {
        for (var i = 0; ; i++)
        {
            var key = $"{prefix}{i}";
            if (slots.Contains(KeySlot.Compute(key)))
                return key;
        }
    }
}
