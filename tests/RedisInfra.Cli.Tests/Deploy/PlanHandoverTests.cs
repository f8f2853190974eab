using System.Text.Json.Nodes;
using RedisInfra.Cli.Deploy;
using RedisInfra.Cli.Previews;
using RedisInfra.Model.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Deploy;

public sealed class PlanHandoverTests
{
    private const string Stack = "urn:pulumi:dev::shop";
    private const string Set = "kubernetes:apps/v1:StatefulSet::";

    private static readonly SavedPlan s_saved = SavedPlan.Read("plan.json", _ => (SavedPlan.Empty(Stack) with
    {
        Steps = PlanHandover.StepsOf(Preview($"create {Set}new", $"update {Set}changed", $"same {Set}other")),
    }).ToJson());

    [Theory]
    [InlineData($"create {Set}new", null)]
    [InlineData($"update {Set}new", null)]
    [InlineData("update redisinfra:index:Drain::drain", null)]
    [InlineData($"replace {Set}changed", "replace changed")]
    [InlineData($"delete {Set}changed", "delete changed")]
    [InlineData($"update {Set}other", "update other")]
    [InlineData($"same {Set}new", "carried out already")]
    public void Mismatch_AStep_IsAllowedIfThePlanOrItsInterruptionExplainsIt(string step, string? mismatch)
    {
        var found = PlanHandover.Mismatch(s_saved, Preview(step));

        if (mismatch is null)
            Assert.Null(found);
        else
            Assert.Contains(mismatch, found);
    }

    [Fact]
    public void RequireStack_AnotherStack_IsRefused() => Assert.Contains(
        "RI3312 file: The plan was made for",
        Assert.Throws<DiagnosticException>(() => s_saved.RequireStack("file", "urn:pulumi:prod::shop")).Message);

    [Theory]
    [InlineData("")]
    [InlineData("null")]
    [InlineData("""{"manifest": {}, "resourcePlans": {}}""")]
    [InlineData("""{"stack": "s", "plans": {}, "format": 2}""")]
    [InlineData("""{"stack": "s", "plans": {}, "limits": 1}""")]
    [InlineData("""{"stack": "s", "pla""")]
    public void Read_NoPlan_IsRefused(string text) => Assert.Contains(
        "RI3312 file: The file is damaged",
        Assert.Throws<DiagnosticException>(() => SavedPlan.Read("file", _ => text)).Message);

    private static PreviewDocument Preview(params string[] steps) => PreviewDocument.Read(new JsonObject
    {
        ["steps"] = new JsonArray([.. steps.Select(step => step.Split(' '))
            .Select(words => new JsonObject { ["op"] = words[0], ["urn"] = $"{Stack}::{words[1]}" })]),
    });
}
