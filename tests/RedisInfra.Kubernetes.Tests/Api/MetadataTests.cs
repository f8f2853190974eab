using System.Net;

namespace RedisInfra.Kubernetes.Tests.Api;

public sealed class MetadataTests
{
    [Theory]
    [InlineData(HttpStatusCode.OK, """{"metadata":{"name":"agent"}}""", "agent")]
    [InlineData(HttpStatusCode.NotFound, """{"kind":"Status","reason":"NotFound","code":404}""", null)]
    public async Task GetMetadataAsync_Secret_OnlyAsksForItsMetadata(HttpStatusCode status, string body, string? name)
    {
        var accepted = "";
        var server = new FakeServer((request, _) =>
        {
            accepted = request.Headers.Accept.ToString();
            return (status, body);
        });
        await using var client = server.Client();

        var secret = await client.GetMetadataAsync("v1", "Secret", null, "agent", CancellationToken.None);

        Assert.Equal(name, secret?.Name());
        Assert.Contains("as=PartialObjectMetadata", accepted);
    }
}
