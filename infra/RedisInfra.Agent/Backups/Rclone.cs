using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Agent.Errors;
using RedisInfra.Contract.Backups;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups;

/// <summary>rclone in another container of the pod (rclone.org, "Remote Control").</summary>
/// <param name="target">The name of the backup storage in messages.</param>
internal sealed class Rclone(string target) : IDisposable
{
    private static readonly TimeSpan s_probeTimeout = TimeSpan.FromSeconds(10);

    private readonly HttpClient _http = new(new SocketsHttpHandler
    {
        UseProxy = false,
        ConnectCallback = async (_, _) =>
            new NetworkStream(await Sidecar.ConnectAsync(BackupLayout.RcloneSocket), ownsSocket: true),
    })
    {
        // rclone has limits for a transfer that stalls, and the Job has a deadline.
        Timeout = Timeout.InfiniteTimeSpan,
    };

    /// <summary>Calls an operation.</summary>
    /// <param name="what">What rclone should do, for messages: "list the backups".</param>
    /// <param name="operation">The operation's path in rclone's API.</param>
    /// <param name="arguments">The parameters, which are sent as JSON.</param>
    /// <param name="missing">The result if a file or folder doesn't exist; null to fail then.</param>
    /// <exception cref="DiagnosticException">The operation has failed.</exception>
    public async Task<JsonNode> CallAsync(string what, string operation, object arguments, JsonNode? missing = null)
    {
        var reply = await TryCallAsync(operation, arguments, CancellationToken.None);
        if (reply.Result is { } result)
            return result;
        if (reply.IsMissing && missing is not null)
            return missing;
        throw Failure(what, reply);
    }

    /// <summary>The exception for an operation that has failed.</summary>
    public UnreachableException Failure(string what, Reply reply) =>
        new(AgentErrors.TargetUnusable.At(target, $"Rclone couldn't {what}: {reply.Error}."));

    /// <summary>Calls an operation, and returns its failure instead of throwing.</summary>
    public async Task<Reply> TryCallAsync(string operation, object arguments, CancellationToken cancellationToken)
    {
        try
        {
            using var content = JsonContent.Create(arguments, options: new());
            using var response = await _http.PostAsync($"http://localhost/{operation}", content, cancellationToken);
            var reply = JsonNode.Parse(await response.Content.ReadAsStringAsync(cancellationToken))!;
            if (response.IsSuccessStatusCode)
                return new(reply);
            // Only the error is quoted: the reply's other fields repeat the arguments, which may include the encryption
            // key.
            return new(null, $"{reply["error"]}".TrimEnd('.'), response.StatusCode == HttpStatusCode.NotFound);
        }
        catch (HttpRequestException exception)
        {
            return new(null, $"it doesn't answer: {exception.GetBaseException().Message.TrimEnd('.')}");
        }
    }

    /// <summary>
    /// Fails at once if the backup storage has a certificate that isn't trusted. Other calls would retry for minutes,
    /// longer than a preview waits. All other failures are left to those calls.
    /// </summary>
    public async Task CheckCertificateAsync(BackupSettings settings)
    {
        using var deadline = new CancellationTokenSource(s_probeTimeout);
        try
        {
            // rclone remembers the number of retries for each path, so this is a path that no other call uses.
            var probe = new { fs = $"{settings.Target}/probe", remote = "", _config = new { LowLevelRetries = 1 } };
            var reply = await TryCallAsync("operations/list", probe, deadline.Token);
            if (TargetCertificate.FindRefusal(settings, reply.Error) is { } refusal)
                throw new UnreachableException(refusal);
        }
        catch (OperationCanceledException)
        {
            // A storage that is only slow may still work.
        }
    }

    public void Dispose() => _http.Dispose();

    /// <param name="Result">Null if the operation has failed.</param>
    /// <param name="Error">Why it has failed.</param>
    /// <param name="IsMissing">Whether it has failed because a file or folder doesn't exist.</param>
    internal sealed record Reply(JsonNode? Result, string Error = "", bool IsMissing = false);
}
