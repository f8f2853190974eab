using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Preflight;

/// <summary>A deployment "cache" beside a Helm release of the same name.</summary>
public sealed class ForeignObjectsTests
{
    private const string Release = "name=redis instance=cache";
    private const string Servers = $"{Release} component=node";

    private static readonly Urn s_urn = new("urn:pulumi:dev::shop::redisinfra:index:Preflight::cache-preflight");

    private static readonly ImmutableDictionary<string, PropertyValue> s_declared = Bags.Preflight()
        .WithSpec("selectors", Bags.List(InputValues.Write(Labels(Servers))));

    private readonly FakeKubernetes _cluster = new();

    public ForeignObjectsTests() => _cluster.Add("Namespace", "prod");

    [Theory]
    [InlineData("Pod", Servers, "RI4613")]
    [InlineData("StatefulSet", Servers, "RI4613")]
    [InlineData("Deployment", Servers, "RI4613")]
    [InlineData("Deployment", Release, "RI4613")]
    [InlineData("Service", Servers, "RI4613")]
    [InlineData("Service", Release, "RI4613")]
    public async Task Create_AForeignObjectHasOrSelectsOurLabels_IsRefused(string kind, string labels, string code)
    {
        AddForeign(kind, labels);

        var failure = Assert.Single(await PreviewAsync([], s_declared));
        var refused = await Assert.ThrowsAsync<DiagnosticException>(CreateAsync);

        Assert.StartsWith(code, failure);
        Assert.Contains($"{kind} other", failure);
        Assert.DoesNotContain("allowDataLoss", failure);
        Assert.Equal(failure, refused.Message);
    }

    [Theory]
    [InlineData("Pod", "name=web instance=cache component=node")]
    [InlineData("StatefulSet", $"{Release} component=master")]
    [InlineData("Service", $"{Release} component=master")]
    [InlineData("Service", $"{Servers} managed-by=redisinfra")]
    [InlineData("Service", "")]
    public async Task Create_OtherLabelsOrAServiceThatMeansUs_IsAccepted(string kind, string labels)
    {
        AddForeign(kind, labels);

        Assert.Empty(await PreviewAsync([], s_declared));
    }

    [Theory]
    [InlineData("NetworkPolicy", Release, true)]
    [InlineData("NetworkPolicy", "", false)]
    [InlineData("NetworkPolicy", "name=redis", false)]
    [InlineData("NetworkPolicy", Servers, false)]
    [InlineData("NetworkPolicy", $"{Release} managed-by=redisinfra", false)]
    [InlineData("PodDisruptionBudget", "name=redis", true)]
    [InlineData("PodDisruptionBudget", $"{Release} component=master", false)]
    public async Task Create_APolicy_IsOnlyRefusedIfItMatchesByAccident(string kind, string labels, bool isRefused)
    {
        AddForeign("StatefulSet", $"{Release} component=master");
        AddForeign(kind, labels);

        var failures = string.Concat(await PreviewAsync([], s_declared));

        Assert.Matches(isRefused ? $"^RI4613 .*{kind} other" : "^$", failures);
    }

    [Fact]
    public async Task Check_AnAddedLabelThatAForeignServiceSelects_IsRefused()
    {
        AddForeign("Service", "part-of=shop");
        var labelled = s_declared.WithSpec("podLabels", Bags.Map(("app.kubernetes.io/part-of", new("shop"))));

        Assert.StartsWith("RI4613", Assert.Single(await PreviewAsync(s_declared, labelled)));
    }

    [Fact]
    public async Task Check_AServiceThatAlreadySelectsOurPods_RefusesNoChange()
    {
        AddForeign("Service", Servers);
        _cluster.Add("Pod", "cache-0")["metadata"]!["labels"] = Labels($"{Servers} managed-by=redisinfra");

        Assert.Empty(await PreviewAsync(s_declared, s_declared.WithSpec("podLabels", Bags.Map(("team", new("a"))))));
    }

    [Fact]
    public async Task Check_AForeignPodHasAppearedSince_IsRefused()
    {
        AddForeign("Pod", Servers);

        Assert.StartsWith("RI4613", Assert.Single(await PreviewAsync(s_declared, s_declared)));
    }

    [Fact]
    public async Task Create_PodsCantBeListed_Fails()
    {
        _cluster.Forbidden = ["Pod"];

        await Assert.ThrowsAnyAsync<Exception>(CreateAsync);
    }

    private static JsonObject Labels(string labels) => new(
        from label in labels.Split(' ', StringSplitOptions.RemoveEmptyEntries)
        let parts = label.Split('=')
        select KeyValuePair.Create($"app.kubernetes.io/{parts[0]}", (JsonNode?)parts[1]));

    private JsonObject AddForeign(string kind, string labels)
    {
        var item = _cluster.Add(kind, "other");
        item["metadata"]!["labels"] = Labels($"{(kind == "Pod" ? labels : "")} managed-by=Helm");
        item["spec"] = kind switch
        {
            "Pod" => new JsonObject(),
            "Service" => new JsonObject { ["selector"] = Labels(labels) },
            "NetworkPolicy" => new JsonObject { ["podSelector"] = new JsonObject { ["matchLabels"] = Labels(labels) } },
            _ => new JsonObject
            {
                ["selector"] = new JsonObject { ["matchLabels"] = Labels(labels) },
                ["template"] = new JsonObject { ["metadata"] = new JsonObject { ["labels"] = Labels(labels) } },
            },
        };
        return item;
    }

    private async Task<IEnumerable<string>> PreviewAsync(
        ImmutableDictionary<string, PropertyValue> old, ImmutableDictionary<string, PropertyValue> inputs) =>
        (await _cluster.Provider(new()).PreviewAsync(s_urn, old, inputs)).Select(failure => failure.Reason);

    private Task<CreateResponse> CreateAsync() =>
        _cluster.Provider(new()).Create(new CreateRequest(s_urn, s_declared, TimeSpan.Zero, false), default);
}
