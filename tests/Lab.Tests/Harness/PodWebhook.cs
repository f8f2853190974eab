using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json.Nodes;

namespace Lab.Tests.Harness;

/// <summary>
/// A mutating admission webhook in the test's process, which changes each new pod of one namespace as managed clusters
/// do. It adds a label, a variable and a sidecar, raises the requests for CPU, and rewrites the names of images.
/// </summary>
internal sealed class PodWebhook : IAsyncDisposable
{
    public const string Label = "example.com/mutated";
    private const string Variable = "MUTATED";
    private const string CpuRequest = "53m";

    /// <summary>infra/lab/image.sh knows this prefix.</summary>
    private const string Mirror = "mirror.example/";

    /// <summary>The address of this machine in the lab's network.</summary>
    private static readonly IPAddress s_address = IPAddress.Parse("10.250.0.1");

    private readonly TcpListener _listener = new(s_address, 0);
    private readonly CancellationTokenSource _stop = new();
    private readonly X509Certificate2 _certificate = CreateCertificate();
    private readonly string _namespace;
    private readonly Task _serving;

    public PodWebhook(string @namespace)
    {
        _namespace = @namespace;
        _listener.Start();
        _serving = ServeAsync();
    }

    /// <summary>A label that a node must have to take the new pods; null for none.</summary>
    public string? RequiredNodeLabel { get; set; }

    public Task RegisterAsync() => Lab.ApplyAsync($$"""
        { "apiVersion": "admissionregistration.k8s.io/v1", "kind": "MutatingWebhookConfiguration",
          "metadata": { "name": "{{_namespace}}" },
          "webhooks": [ {
            "name": "pods.example.com", "admissionReviewVersions": [ "v1" ], "sideEffects": "None",
            "timeoutSeconds": 30,
            "namespaceSelector": { "matchLabels": { "kubernetes.io/metadata.name": "{{_namespace}}" } },
            "rules": [
              { "apiGroups": [ "" ], "apiVersions": [ "v1" ], "operations": [ "CREATE" ], "resources": [ "pods" ] } ],
            "clientConfig": {
              "url": "https://{{_listener.LocalEndpoint}}/",
              "caBundle": "{{ToBase64(_certificate.ExportCertificatePem())}}" } } ] }
        """);

    public async ValueTask DisposeAsync()
    {
        await Lab.TryKubectlAsync("delete", "mutatingwebhookconfiguration", _namespace);
        await _stop.CancelAsync();
        await _serving;
        _listener.Dispose();
        _certificate.Dispose();
        _stop.Dispose();
    }

    private async Task ServeAsync()
    {
        List<Task> answers = [];
        try
        {
            while (true)
                answers.Add(AnswerAsync(await _listener.AcceptTcpClientAsync(_stop.Token)));
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(answers);
        }
    }

    private async Task AnswerAsync(TcpClient accepted)
    {
        using var client = accepted;
        try
        {
            await using var tls = new SslStream(client.GetStream());
            var options = new SslServerAuthenticationOptions { ServerCertificate = _certificate };
            await tls.AuthenticateAsServerAsync(options, _stop.Token);
            var body = Review(JsonNode.Parse(await ReadBodyAsync(tls))!["request"]!).ToJsonString();
            var reply = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nConnection: close\r\n"
                + $"Content-Length: {Encoding.UTF8.GetByteCount(body)}\r\n\r\n{body}";
            await tls.WriteAsync(Encoding.UTF8.GetBytes(reply), _stop.Token);
        }
        catch (Exception ended) when (ended is IOException or AuthenticationException or OperationCanceledException)
        {
            // The API server opens connections that it doesn't use.
        }
    }

    private async Task<byte[]> ReadBodyAsync(Stream stream)
    {
        const string lengthHeader = "Content-Length:";
        var head = "";
        var next = new byte[1];
        while (!head.EndsWith("\r\n\r\n", StringComparison.Ordinal))
        {
            await stream.ReadExactlyAsync(next, _stop.Token);
            head += (char)next[0];
        }

        var header = head.Split("\r\n").Single(line => line.StartsWith(lengthHeader, StringComparison.Ordinal));
        var body = new byte[int.Parse(header[lengthHeader.Length..], CultureInfo.InvariantCulture)];
        await stream.ReadExactlyAsync(body, _stop.Token);
        return body;
    }

    private JsonObject Review(JsonNode request)
    {
        var labels = request["object"]!["metadata"]!["labels"]?.DeepClone() ?? new JsonObject();
        labels[Label] = "yes";
        var spec = request["object"]!["spec"]!.DeepClone();
        var first = (spec["initContainers"] ??= new JsonArray()).AsArray();
        first.Insert(0, Sidecar(spec["containers"]![0]!));
        foreach (var container in first.Concat(spec["containers"]!.AsArray()))
            Change(container!);
        if (RequiredNodeLabel is { } label)
            spec["nodeSelector"] = new JsonObject { [label] = "yes" };

        var patch = new JsonArray(Set("/metadata/labels", labels), Set("/spec", spec));
        return new JsonObject
        {
            ["apiVersion"] = "admission.k8s.io/v1",
            ["kind"] = "AdmissionReview",
            ["response"] = new JsonObject
            {
                ["uid"] = (string?)request["uid"],
                ["allowed"] = true,
                ["patchType"] = "JSONPatch",
                ["patch"] = ToBase64(patch.ToJsonString()),
            },
        };
    }

    private static void Change(JsonNode container)
    {
        container["image"] = $"{Mirror}{container["image"]}";
        JsonNode variable = new JsonObject { ["name"] = Variable, ["value"] = "yes" };
        (container["env"] ??= new JsonArray()).AsArray().Add(variable);
        if (container["resources"]?["requests"] is JsonObject requests)
            requests["cpu"] = CpuRequest;
    }

    /// <summary>A native sidecar, like the proxy of a service mesh. It intercepts nothing.</summary>
    private static JsonObject Sidecar(JsonNode main) => new()
    {
        ["name"] = "injected",
        ["image"] = Lab.OldRedisImage,
        ["command"] = new JsonArray("sh", "-c", "trap exit TERM; sleep 86400 & wait"),
        ["restartPolicy"] = "Always",
        ["securityContext"] = main["securityContext"]?.DeepClone(),
    };

    private static JsonObject Set(string path, JsonNode value) =>
        new() { ["op"] = "add", ["path"] = path, ["value"] = value };

    private static string ToBase64(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    private static X509Certificate2 CreateCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=webhook", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(s_address);
        request.CertificateExtensions.Add(names.Build());
        var now = TimeProvider.System.GetUtcNow();
        return request.CreateSelfSigned(now.AddYears(-1), now.AddYears(1));
    }
}
