using System.Net;
using Google.Protobuf;

namespace Pulumi.Rpc;

/// <summary>Makes unary gRPC calls to one service. A call may take any time.</summary>
internal sealed class RpcClient(string address, string service)
{
    private static readonly Lazy<HttpClient> s_http = new(() =>
        new(new SocketsHttpHandler { UseProxy = false, UseCookies = false }) { Timeout = Timeout.InfiniteTimeSpan });

    /// <exception cref="RpcException">The call has failed, or nobody has answered.</exception>
    public async Task<T> CallAsync<T>(string method, IMessage call) where T : IMessage, new()
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"http://{address}/pulumirpc.{service}/{method}")
        {
            Version = HttpVersion.Version20,
            VersionPolicy = HttpVersionPolicy.RequestVersionExact,
            Headers = { { "te", "trailers" } },
            Content = new ByteArrayContent(Frames.Write(call)) { Headers = { { "content-type", Frames.ContentType } } },
        };
        try
        {
            using var response = await s_http.Value.SendAsync(request).ConfigureAwait(false);
            var body = await response.Content.ReadAsByteArrayAsync().ConfigureAwait(false);
            var status = Enum.Parse<RpcStatus>(Field(response, "grpc-status") ?? nameof(RpcStatus.Unknown));
            return status == RpcStatus.Ok ? Frames.Read<T>(body)
                : throw new RpcException(status, Uri.UnescapeDataString(Field(response, "grpc-message") ?? ""));
        }
        catch (HttpRequestException e)
        {
            throw new RpcException(RpcStatus.Unavailable, $"The Pulumi engine doesn't answer: {e.Message}");
        }
    }

    /// <summary>An answer without a body has its trailers among the headers.</summary>
    private static string? Field(HttpResponseMessage response, string name) =>
        response.TrailingHeaders.TryGetValues(name, out var values) || response.Headers.TryGetValues(name, out values)
            ? values.First() : null;
}
