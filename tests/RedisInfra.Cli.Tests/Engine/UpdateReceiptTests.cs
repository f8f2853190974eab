using System.Text.Json.Nodes;
using RedisInfra.Cli.Engine;

namespace RedisInfra.Cli.Tests.Engine;

public sealed class UpdateReceiptTests : IDisposable
{
    private const string ProjectText = "name: shop\nruntime: dotnet\n";
    private const string StackText = "config: { redis-infra:redis: { orders: { topology: cluster } } }\n";
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-receipt-").FullName;
    private readonly JsonObject _state = new() { ["deployment"] = "after the update" };

    public UpdateReceiptTests()
    {
        Write("Pulumi.yaml", ProjectText);
        Write("Pulumi.dev.yaml", StackText);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Matches_SameFiles_OnlyTheSavedState()
    {
        Assert.False(Find()!.Matches(_state));

        Find()!.Save(_state);

        Assert.True(Find()!.Matches(_state));
        Assert.False(Find()!.Matches(new JsonObject { ["deployment"] = "after a failed update" }));
    }

    [Theory]
    [InlineData("Pulumi.dev.yaml", "config: { redis-infra:redis: { orders: { topology: cluster, protect: true } } }")]
    [InlineData("Pulumi.yaml", $"{ProjectText}config: {{ kubernetes:namespace: shop }}")]
    public void Matches_ChangedFile_IsFalse(string file, string text)
    {
        Find()!.Save(_state);

        Write(file, text);

        Assert.False(Find()!.Matches(_state));
    }

    [Fact]
    public void Save_FileWasEditedDuringTheUpdate_SavesNothing()
    {
        var receipt = Find()!;
        Write("Pulumi.dev.yaml", "config: {}");

        receipt.Save(_state);

        Assert.False(receipt.Matches(_state));
    }

    [Theory]
    [InlineData("Shop.csproj", "<Project />")]
    [InlineData("Pulumi.yaml", "name: shop\nruntime: nodejs")]
    [InlineData("Pulumi.yaml", "name: shop\nruntime: { name: dotnet, options: { binary: bin/shop } }")]
    [InlineData("Pulumi.dev.yaml", $"{StackText}environment: [ shared ]")]
    public void Find_DeclarationDependsOnMoreThanTheFiles_IsNull(string file, string text)
    {
        Write(file, text);

        Assert.Null(Find());
    }

    private void Write(string file, string text) => File.WriteAllText(Path.Combine(_folder, file), text);

    private UpdateReceipt? Find()
    {
        var cli = new PulumiCli("pulumi", _folder, new Dictionary<string, string>());
        return UpdateReceipt.Find(new Stack(cli, new Project(_folder), "dev"), Path.Combine(_folder, "receipts"));
    }
}
