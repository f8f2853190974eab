using Pulumi.Experimental;
using Pulumi.Hosting;

namespace Pulumi;

/// <summary>Sends messages in the order in which they were written, each after its resource's URN is known.</summary>
internal sealed class ProgramLog(IMonitor monitor, InFlightTasks tasks)
{
    private readonly Lock _lock = new();
    private Task _last = Task.CompletedTask;

    public bool HasErrors { get; private set; }

    public Task LogAsync(
        LogSeverity severity, string message, Resource? resource = null, int streamId = 0, bool ephemeral = false)
    {
        lock (_lock)
        {
            HasErrors |= severity == LogSeverity.Error;
            _last = SendAsync(_last, severity, message, resource, streamId, ephemeral);
            tasks.Add(_last);
            return _last;
        }
    }

    private async Task SendAsync(
        Task previous, LogSeverity severity, string message, Resource? resource, int streamId, bool ephemeral)
    {
        // The caller that wrote the previous message gets its exception.
        await previous.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        try
        {
            var urn = await UrnAsync(resource).ConfigureAwait(false);
            var request = new LogRequest(severity, message, urn, streamId, ephemeral);
            await monitor.LogAsync(request).ConfigureAwait(false);
        }
        catch (Exception e)
        {
            throw new LogException(e);
        }
    }

    /// <summary>
    /// The URN for a message. One about a resource that couldn't be registered is shown at the stack.
    /// </summary>
    private static async Task<Urn?> UrnAsync(Resource? resource)
    {
        if (resource is null)
            return null;
        var data = resource.Urn.DataTask;
        await ((Task)data).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return data.IsCompletedSuccessfully && (await data.ConfigureAwait(false)).Value is string { Length: > 0 } urn
            ? new Urn(urn) : null;
    }
}
