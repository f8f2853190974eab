using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Storage;

namespace RedisInfra.Provider.Tests.Documents;

/// <summary>Every <see cref="IDocument"/> gets what other versions and crashes may leave.</summary>
public sealed class DocumentTests
{
    public static TheoryData<string> Names => [.. DocumentShapes.All.Keys];

    [Fact]
    public Task NamesInJson_OfEveryBaseline_StillExist() => Baseline.KeepsNamesAsync(
        "document-names.txt",
        from document in DocumentShapes.All
        let format = FormatOf(document.Key)
        from name in DocumentShapes.NamesIn(document.Value, "$")
        select (document.Key, format, name));

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Read_SampleOfEveryFormat_KeepsEveryValue(string name)
    {
        var current = FormatOf(name);
        await Baseline.RecordMissingAsync(
            PathOf(name, current), path => File.WriteAllTextAsync(path, $"{Read(name, $"{SampleOf(name)}").Value}\n"));

        foreach (var format in Enumerable.Range(1, current))
        {
            Baseline.RequireRecorded(PathOf(name, format));
            var sample = JsonNode.Parse(await File.ReadAllTextAsync(PathOf(name, format)))!;

            var read = Read(name, $"{sample}");

            Assert.Null(read.Flaw);
            var kept = ValuesIn(JsonNode.Parse(read.Value!)!).ToList();
            Assert.All(ValuesIn(sample), value => Assert.True(kept.Remove(value), $"{value} is lost"));

            // A migration may move a value.
            IEnumerable<string> ValuesIn(JsonNode json) => NodesIn(json).OfType<JsonValue>()
                .Where(value => value.GetPath() != "$.format")
                .Select(value => format == current ? $"{value.GetPath()}: {value}" : $"{value}");
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Read_UnknownField_IsIgnored(string name)
    {
        var sample = SampleOf(name);
        var expected = Read(name, $"{sample}");

        // The dictionaries of a sample have one entry.
        foreach (var record in NodesIn(sample).OfType<JsonObject>().Where(map => map.Count > 1).Append(sample).ToList())
            record["future"] = new JsonArray(1, "two");

        Assert.NotNull(expected.Value);
        Assert.Equal(expected, Read(name, $"{sample}"));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Read_UnknownValue_IsKeptOrUnreadable(string name)
    {
        var count = NodesIn(SampleOf(name)).Count();
        for (var index = 1; index < count; index++)
        {
            var sample = SampleOf(name);
            NodesIn(sample).ElementAt(index).ReplaceWith("future");

            var read = Read(name, $"{sample}");

            Assert.True(read.Flaw is not null || read.Value!.Contains("future"), $"{sample}");
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Read_HigherFormat_AsksForANewerVersion(string name)
    {
        var sample = JsonNode.Parse(Read(name, $"{SampleOf(name)}").Value!)!;
        var format = FormatOf(name) + 1;
        sample["format"] = format;

        Assert.Equal(
            new(null, $"has format {format}, which needs a newer version of RedisInfra"), Read(name, $"{sample}"));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Read_HalfAFile_IsUnreadableAndNotAbsent(string name)
    {
        var whole = $"{SampleOf(name)}";
        string[] torn = [whole[..(whole.Length / 2)], "", "\0\0", "null", "[]"];

        Assert.All(torn, text => Assert.NotNull(Read(name, text).Flaw));
        Assert.True(Read(name, null).IsAbsent);
    }

    [Fact]
    public void Read_AbsentField_KeepsItsDefault() => Assert.Empty(
        Document.Read<ExportFindings>("""{"faults":[],"faultCount":0,"folders":[]}""").Value!.ForeignFolders);

    [Fact]
    public void Read_CallWithoutItsKind_IsUnreadable() =>
        Assert.NotNull(Document.Read<AgentRequest>("""{"credential":"a","call":{}}""").Flaw);

    private static JsonObject SampleOf(string name) => DocumentShapes.SampleOf(DocumentShapes.All[name]).AsObject();

    private static int FormatOf(string name) => (int)JsonNode.Parse(Read(name, $"{SampleOf(name)}").Value!)!["format"]!;

    private static Parsed<string> Read(string name, string? text) => typeof(DocumentTests)
        .GetMethod(nameof(ReadAndWrite), BindingFlags.NonPublic | BindingFlags.Static)!
        .MakeGenericMethod(DocumentShapes.All[name]).CreateDelegate<Func<string?, Parsed<string>>>()(text);

    private static Parsed<string> ReadAndWrite<T>(string? text) where T : class, IDocument
    {
        var (value, flaw) = Document.Read<T>(text);
        return new(value is null ? null : Document.Write(value), flaw);
    }

    private static IEnumerable<JsonNode> NodesIn(JsonNode node) => node switch
    {
        JsonObject map => [node, .. map.SelectMany(entry => NodesIn(entry.Value!))],
        JsonArray list => [node, .. list.SelectMany(item => NodesIn(item!))],
        _ => [node],
    };

    private static string PathOf(string name, int format, [CallerFilePath] string source = "") => Path.Combine(
        Path.GetDirectoryName(source)!, "Samples", format == 1 ? $"{name}.json" : $"{name}.format-{format}.json");
}
