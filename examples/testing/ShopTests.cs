using Pulumi;
using Pulumi.Testing;
using Pulumi.Utilities;
using Xunit;

public sealed class ShopTests
{
    [Fact]
    public async Task TwoShops_EachConnectToTheirOwnCache()
    {
        List<Output<string>> urls = [];

        var resources = await Deployment.TestAsync(new Mocks(), new TestOptions { IsPreview = false }, () =>
        {
            Shop[] shops = [new("books", ns: "books", password: "only-for-this-test"), new("games", ns: "games")];
            urls.AddRange(shops.Select(shop => shop.Settings.StringData.Apply(settings => settings["REDIS_URL"])));
        });

        Assert.Equal(
            "redis://default:only-for-this-test@cache.books.svc:6379", await OutputUtilities.GetValueAsync(urls[0]));
        Assert.EndsWith("cache.games.svc:6379", await OutputUtilities.GetValueAsync(urls[1]));
        Assert.Distinct(await Task.WhenAll(resources.Select(resource => OutputUtilities.GetValueAsync(resource.Urn))));
    }
}
