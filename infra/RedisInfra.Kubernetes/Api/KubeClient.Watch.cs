using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace RedisInfra.Kubernetes;

public sealed partial class KubeClient
{
    private const int WatchSeconds = 290; // the server ends the watch then, and it is resumed
    private const int MaxWatchFailures = 8;

    /// <summary>
    /// Reports all selected objects at the start and after every change, until cancelled. After a lost connection the
    /// watch resumes where it ended. When the server doesn't know that point any more, the list is read again.
    /// </summary>
    /// <param name="namespace">Their namespace; null: the client's own; "": all.</param>
    /// <param name="selector">Selects the objects; null: all.</param>
    /// <param name="resourceVersion">The version at which to begin; null: with the existing objects.</param>
    /// <exception cref="KubeException">The server refused, or doesn't answer any more.</exception>
    public async IAsyncEnumerable<IReadOnlyList<JsonObject>> WatchAsync(
        string apiVersion, string kind, string? @namespace, KubeSelector? selector = null,
        string? resourceVersion = null, [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        var resource = await ResolveAsync(apiVersion, kind, cancellationToken);
        var scope = ResolveNamespace(@namespace);
        var known = new Dictionary<string, JsonObject>();
        var version = resourceVersion;
        var failures = 0;
        while (true)
        {
            if (version is null)
            {
                var list = await ListAsync(resource, scope, selector, PageSize, cancellationToken);
                known = list.Items.ToDictionary(item => item.Uid());
                yield return list.Items;
                version = list.ResourceVersion;
            }

            var isLost = false;
            await foreach (var (type, json) in ReadWatchAsync(resource, scope, selector, version, cancellationToken))
            {
                if (type == "ERROR")
                {
                    // "Gone" means that the server has forgotten this version, so the list is read again.
                    if ((int?)json["code"] == (int)HttpStatusCode.Gone)
                        version = null;
                    else
                        isLost = true;
                    break;
                }

                failures = 0;
                version = json.ResourceVersion();
                if (type == "BOOKMARK")
                    continue;
                if (type == "DELETED")
                    known.Remove(json.Uid());
                else
                    known[json.Uid()] = json;
                yield return [.. known.Values];
            }

            if (!isLost)
                continue;

            failures++;
            if (failures > MaxWatchFailures)
            {
                throw new KubeException(
                    0, "NoAnswer", $"the watch of {resource.Plural} was lost {failures} times in a row");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(100 * Math.Pow(2, failures - 1)), _time, cancellationToken);
        }
    }

    /// <summary>
    /// The events of one watch request. Ends with an "ERROR" event if the connection broke, and without an extra event
    /// if the server ended the watch.
    /// </summary>
    private async IAsyncEnumerable<(string Type, JsonObject Object)> ReadWatchAsync(
        KubeResource resource, string? scope, KubeSelector? selector, string version,
        [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var query = Query([
            .. (selector ?? new KubeSelector()).Query, ("watch", "true"), ("allowWatchBookmarks", "true"),
            ("resourceVersion", version), ("timeoutSeconds", $"{WatchSeconds}")]);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        HttpResponseMessage? response = null;
        var status = HttpStatusCode.OK;
        try
        {
            response = await OpenAsync(
                HttpMethod.Get, resource.Path(scope) + query, null, isIdempotent: true, cancellationToken);
        }
        catch (KubeException exception) when (exception.Status is HttpStatusCode.Gone)
        {
            status = exception.Status;
        }

        if (response is null)
        {
            yield return ("ERROR", new JsonObject { ["code"] = (int)status });
            yield break;
        }

        using var owned = response;
        using var reader = new StreamReader(await response.Content.ReadAsStreamAsync(cancellationToken));
        // The server ends each watch after WatchSeconds, so a watch that lasts longer has a dead connection.
        using var timer = _time.CreateTimer(
            _ => deadline.Cancel(), null, TimeSpan.FromSeconds(WatchSeconds + 30), Timeout.InfiniteTimeSpan);
        while (true)
        {
            var (change, isLost) = await ReadChangeAsync(reader, deadline.Token, cancellationToken);
            if (isLost)
            {
                yield return ("ERROR", []);
                yield break;
            }

            if (change is null)
                yield break;

            var json = change["object"]!.AsObject();
            change.Remove("object");
            yield return ((string)change["type"]!, json);
        }
    }

    private static async Task<(JsonObject? Change, bool IsLost)> ReadChangeAsync(
        StreamReader reader, CancellationToken deadline, CancellationToken cancellationToken)
    {
        try
        {
            var line = await reader.ReadLineAsync(deadline);
            return (line is null ? null : JsonNode.Parse(line)!.AsObject(), false);
        }
        catch (Exception exception) when (exception is IOException or HttpRequestException or JsonException)
        {
            return (null, true);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return (null, true);
        }
    }
}
