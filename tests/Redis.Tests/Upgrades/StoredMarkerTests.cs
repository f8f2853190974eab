using Redis.Tests.Backups;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;
using RedisInfra.Contract.Twemproxy;
using RedisInfra.Model.Takeover;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Ring;

namespace Redis.Tests.Upgrades;

/// <summary>The libraries of functions in which a baseline has left notes with a server's data.</summary>
[Trait("Category", "Default")]
public sealed class StoredMarkerTests : BackupTest
{
    private static readonly TakeoverRequest[] s_sources =
    [
        new("shop") { Service = "old" },
        new("shop") { Deployment = "old", Pool = "main" },
        new("shop") { NutcrackerFile = "nutcracker.yml" },
        new("shop") { Nodes = ["b.example:6379", "a.example:6379"] },
    ];

    [Fact]
    public async Task RingMarker_OfABaseline_PlacesKeysAsBefore()
    {
        var ring = new RingPool("main", [new("a", "a.example", 6379, 1), new("b", "b.example", 6380, 2)])
        {
            IsRedis = true,
            HashTag = "{}",
        };
        var fence = new RingFence(7, IsClosed: true, ring, ring with { Servers = [ring.Servers[0]] });

        var texts = await ReadAsync("ring", ServerMarker.Fence, RingFenceText.Format(fence));

        Assert.All(texts, text => Assert.Equivalent(fence, RingFenceText.Read("main", text).Value, strict: true));
    }

    /// <summary>A takeover whose source differs from the marker is refused.</summary>
    [Fact]
    public async Task TakeoverMarker_OfABaseline_NamesTheSameSource()
    {
        foreach (var (index, request) in s_sources.Index())
        {
            var texts = await ReadAsync($"takeover-{index}", ServerMarker.Takeover, request.Source);

            Assert.All(texts, text => Assert.Equal(request.Source, text));
        }
    }

    [Fact]
    public async Task RestoreMarker_OfABaseline_LetsTheRestoreContinue()
    {
        await Baseline.RecordFileAsync(SampleOf("restore"), async path =>
        {
            await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, Token);
            await using var pod = PodFor(servers);
            await servers.SendAsync(0, $"ACL SETUSER {BackupLayout.RestoreUser} -function|delete");
            Assert.NotEqual(0, await pod.RunAsync(BackupLayout.RestoreCommand));
            await SaveAsync(servers, ServerMarker.Restore, path);
        });

        foreach (var sample in Baseline.Samples(SampleOf("restore")))
        {
            await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, Token);
            await using var pod = PodFor(servers);
            await servers.SendAsync(0, "SET written meanwhile");
            await LoadAsync(servers, sample);

            await pod.SucceedsAsync(BackupLayout.RestoreCommand);

            Assert.Equal("hello", (await servers.SendAsync(0, "GET greeting")).Text);
        }
    }

    private static string SampleOf(string name) => $"markers/{name}.lua";

    private static async Task SaveAsync(BackedUpServers servers, ServerMarker marker, string path) =>
        await File.WriteAllTextAsync(path, (await servers.SendAsync(0, marker.Read)).Items[0].Items[^1].Text);

    private static async Task LoadAsync(BackedUpServers servers, string sample) => await servers.SendAsync(
        0, RespCommand.Create("FUNCTION", "LOAD", "REPLACE", await File.ReadAllTextAsync(sample)));

    /// <returns>The text that today's code finds in the marker of each baseline.</returns>
    private async Task<List<string>> ReadAsync(string name, ServerMarker marker, string textToRecord)
    {
        await using var servers = await BackedUpServers.StartAsync(BackupTopology.Standalone, Token);
        await Baseline.RecordFileAsync(SampleOf(name), async path =>
        {
            await servers.SendAsync(0, marker.Write(textToRecord));
            await SaveAsync(servers, marker, path);
        });

        List<string> texts = [];
        foreach (var sample in Baseline.Samples(SampleOf(name)))
        {
            await servers.SendAsync(0, "FUNCTION FLUSH");
            await LoadAsync(servers, sample);
            texts.Add(ServerMarker.TextOf(await servers.SendAsync(0, marker.Read)));
        }

        return texts;
    }

    private BackupPod PodFor(BackedUpServers servers)
    {
        var pod = new BackupPod(servers, Token);
        StoredSampleTests.CopyTo(pod);
        pod.Settings = pod.Settings with { Place = "s3://backups/orders" };
        pod.RestoreInto(servers, new() { Backup = RestoreRequest.Latest, Run = "0123abcd" });
        return pod;
    }
}
