using System.Text.Json.Nodes;
using RedisInfra.Cli.Previews;

namespace RedisInfra.Cli.Tests.Previews;

public sealed class EngineErrorsTests
{
    private const string Urn = "urn:pulumi:dev::shop::redisinfra:index:DataCheck::a-check";

    [Theory]
    [InlineData("redisinfra:index:DataCheck resource 'a-check' has a problem: RI4803 a: No.\nRI4805 b: No.")]
    [InlineData("a:b:C resource 'a': property spec value {x\ny} has a problem: RI4803 a: No.\nRI4805 b: No.")]
    [InlineData("Preview failed: 1 error occurred:\n\t* RI4803 a: No.\nRI4805 b: No.\n\n")]
    [InlineData("2 errors occurred:\n\t* RI4803 a: No.\n\t* RI4805 b: No.\n\n")]
    public void Format_OwnErrors_AreShownOnceWithoutPulumisWords(string message) =>
        Assert.Equal("error: RI4803 a: No.\nerror: RI4805 b: No.\n", Format(message, message, "preview failed"));

    [Theory]
    [InlineData("forbidden\n  by a webhook")]
    [InlineData("preview failed")]
    public void Format_OnlyErrorHasNoCode_IsKeptAndNamesItsResource(string message) =>
        Assert.Equal($"error: DataCheck a-check: {message}\n", Format(message));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Report_ErrorAfterOtherMessages_ComesFirst(bool isBrief)
    {
        var messages = new JsonArray(
            Message("info", "6 pods restart"), Message("info", "Program.cs(1,1): CS1002", urn: ""),
            Message("warning", "RI4644 a: Changed."), Message("error", "RI4803 a: No."));

        var preview = PreviewDocument.Read(new JsonObject { ["diagnostics"] = messages });
        var report = new PreviewReporter([], null).Review(preview, new());
        var text = (isBrief ? report.WithoutOwnNotes() : report).ToText();

        Assert.StartsWith("error: RI4803 a: No.\n", text);
        Assert.Contains("warning: RI4644", text);
        Assert.Contains("CS1002", text);
        Assert.Equal(!isBrief, text.Contains("6 pods restart"));
    }

    private static string Format(params string[] errors) =>
        EngineErrors.Format(errors.Select(text => PreviewMessage.Read(Message("error", $"error: {text}"))));

    private static JsonObject Message(string severity, string text, string urn = Urn) =>
        new() { ["urn"] = urn, ["severity"] = severity, ["message"] = text };
}
