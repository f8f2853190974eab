using RedisInfra.Cli.Previews;
using RedisInfra.Cli.Tests.Previews;

namespace RedisInfra.Cli.Tests.Upgrades;

public sealed class MovedObjectsTests
{
    private const string Component = "redisinfra:index:RedisCluster";
    private const string Block = "redisinfra:index:RedisStatefulSet$";
    private const string Secret = "kubernetes:core/v1:Secret";
    private const string PodFiles = "redisinfra:index:PodFiles";
    private const string Credentials = "redisinfra:index:Credentials";

    private readonly PreviewBuilder _preview = new(Component, "orders");

    [Theory]
    [InlineData(Secret, PodFiles, "Secret orders-auth")]
    [InlineData(PodFiles, Secret, "Secret orders-auth")]
    [InlineData(Secret, Block + Secret, "Secret orders-auth")]
    [InlineData(Block + Credentials, Credentials, "Credentials auth")]
    public void Review_ObjectIsDeletedAndCreated_IsRefused(string before, string after, string says)
    {
        _preview.AddChild("create", after, "auth", InputsOf("orders-auth"));
        _preview.AddChild("delete", before, "auth", InputsOf("orders-auth"));

        Assert.Matches($"^error: RI5004 orders: The state has {says} .*CHANGELOG.md", Assert.Single(Refusals()));
    }

    [Theory]
    [InlineData("orders-users", false)]
    [InlineData("orders-auth", true)]
    public void Review_DeletionIsOfAnotherObjectOrRetained_IsAccepted(string name, bool isRetained)
    {
        _preview.AddChild("create", PodFiles, "auth", InputsOf("orders-auth"));
        _preview.AddChild("delete", Secret, "auth", InputsOf(name));
        _preview.LastStep["oldState"]!["retainOnDelete"] = isRetained;

        Assert.Empty(Refusals());
    }

    private static string InputsOf(string name) => $$"""
        { "metadata": { "name": "{{name}}", "labels": { "app.kubernetes.io/managed-by": "redisinfra" } },
          "spec": { "name": "{{name}}" } }
        """;

    private IEnumerable<string> Refusals() =>
        new PreviewReporter(failOn: [], markdown: null).Review(_preview.Build(), new()).Refusals;
}
