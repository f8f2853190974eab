using System.Net;
using Google.Protobuf;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Pulumi.Rpc;

/// <summary>Answers the call of a method. Null means that there is no such method.</summary>
internal delegate Task<IMessage?> Answer(string method, byte[] call, CancellationToken cancellationToken);

/// <summary>
/// Serves unary gRPC calls on loopback. It is Kestrel alone, without a host, services or routing: every command starts
/// four plugins, so their start must be cheap.
/// </summary>
internal sealed class RpcServer(Answer answer, CancellationToken stop) : IHttpApplication<IFeatureCollection>
{
    /// <summary>The time that cancelled calls get to reach a consistent point.</summary>
    private static readonly TimeSpan s_grace = TimeSpan.FromSeconds(10);

    /// <summary>With an infinite timeout, Kestrel closes a silent HTTP/2 connection after a second.</summary>
    private static readonly TimeSpan s_never = TimeSpan.FromDays(365);

    /// <summary>The engine gives its address to a plugin as the last argument.</summary>
    public static string EngineIn(string[] args) => args is [.., var address] ? address
        : throw new ArgumentException("This program is a plugin: the Pulumi CLI starts it.");

    /// <summary>
    /// Serves as a plugin does: prints the port, and ends when the standard input does. The engine holds that open for
    /// as long as it lives.
    /// </summary>
    public static async Task RunPluginAsync(Answer answer, CancellationToken cancellationToken)
    {
        var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        new Thread(WatchInput) { IsBackground = true }.Start();
        await new RpcServer(answer, stop.Token).RunAsync(port => Console.Out.Write($"{port}\n")).ConfigureAwait(false);

        void WatchInput()
        {
            Console.OpenStandardInput().CopyTo(Stream.Null);
            stop.Cancel();
        }
    }

    public async Task RunAsync(Action<int> listening)
    {
        // The engine may be silent for hours, send a large state, and make any number of calls at once.
        var options = new KestrelServerOptions
        {
            Limits =
            {
                KeepAliveTimeout = s_never,
                RequestHeadersTimeout = s_never,
                MinRequestBodyDataRate = null,
                MinResponseDataRate = null,
                MaxRequestBodySize = null,
                Http2 = { MaxStreamsPerConnection = ushort.MaxValue },
            },
        };
        ListenOptions endpoint = null!;
        options.Listen(IPAddress.Loopback, 0, listen => (endpoint = listen).Protocols = HttpProtocols.Http2);
        var sockets = new SocketTransportFactory(
            Options.Create(new SocketTransportOptions()), NullLoggerFactory.Instance);
        using var server = new KestrelServer(Options.Create(options), sockets, NullLoggerFactory.Instance);
        await server.StartAsync(this, CancellationToken.None).ConfigureAwait(false);
        listening(endpoint.IPEndPoint!.Port);

        await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        using var grace = new CancellationTokenSource(s_grace);
        await server.StopAsync(grace.Token).ConfigureAwait(false);
    }

    public IFeatureCollection CreateContext(IFeatureCollection contextFeatures) => contextFeatures;

    public void DisposeContext(IFeatureCollection context, Exception? exception)
    {
    }

    public async Task ProcessRequestAsync(IFeatureCollection context)
    {
        context.GetRequiredFeature<IHttpResponseFeature>().Headers.ContentType = Frames.ContentType;
        var trailers = context.GetRequiredFeature<IHttpResponseTrailersFeature>().Trailers;
        try
        {
            var reply = Frames.Write(await ReplyAsync(context).ConfigureAwait(false));
            await context.GetRequiredFeature<IHttpResponseBodyFeature>().Writer.WriteAsync(reply).ConfigureAwait(false);
            trailers["grpc-status"] = $"{RpcStatus.Ok:D}";
        }
        catch (Exception e)
        {
            // As in the official SDK, the engine gets the message of an exception and nothing else.
            var status = e switch
            {
                RpcException { Detail: not null } failure => failure.Status,
                NotImplementedException => RpcStatus.Unimplemented,
                TaskCanceledException => RpcStatus.Cancelled,
                _ => RpcStatus.Internal,
            };
            trailers["grpc-status"] = $"{status:D}";
            trailers["grpc-message"] = Uri.EscapeDataString(e.Message);
            if (e is RpcException { Detail: { } detail })
            {
                var error = new RichError { Code = (int)status, Text = e.Message, Detail = detail };
                trailers["grpc-status-details-bin"] = Convert.ToBase64String(error.ToByteArray());
            }
        }
    }

    private async Task<IMessage> ReplyAsync(IFeatureCollection context)
    {
        var request = context.GetRequiredFeature<IHttpRequestFeature>();
        var method = request.Path[(request.Path.LastIndexOf('/') + 1)..];
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(
            stop, context.GetRequiredFeature<IHttpRequestLifetimeFeature>().RequestAborted);
        using var body = new MemoryStream();
        await request.Body.CopyToAsync(body, ended.Token).ConfigureAwait(false);
        return await answer(method, body.ToArray(), ended.Token).ConfigureAwait(false)
            ?? throw new NotImplementedException($"The stand-in has no method {method}.");
    }
}
