namespace RedisInfra.Cli.Tests.Upgrades;

/// <summary>The patches that turn today's sources into a next version, for the lab's NextVersionTests.</summary>
internal static class NextVersion
{
    /// <summary>What a new agent logs when an old agent gets the new value from it.</summary>
    public const string SentNewValue = "sent the phase Warming to an old agent";

    private const string Components = "components/RedisInfra.Components";

    /// <summary>The setting <c>note</c>, which becomes an input in the state if it is set.</summary>
    public static IReadOnlyList<SourcePatch> NewInput { get; } =
    [
        new($"{Components}/Pods/RedisInfraArgs.cs", "public bool Stopped { get; set; }", """
            /// <summary>A note.</summary>
            [OnChange(ChangeKind.Live)]
            public string? Note { get; set; }
            """),
        new($"{Components}/Health/HealthCheck.cs", "public InputJson? Footprint { get; set; }", """
            [Input("note")]
            public string? Note { get; set; }
            """),
        new($"{Components}/Preflight/PreflightResources.cs", "SpecJson.Write(footprint)),", "Note = scope.Args.Note,"),
    ];

    /// <summary>
    /// An agent whose questions have a new field. In a Sentinel set, every third answer to an old agent has a new enum
    /// value, so old agents meet that value both during the upgrade and on the way back.
    /// </summary>
    public static IReadOnlyList<SourcePatch> NewAgent { get; } =
    [
        new("infra/RedisInfra.Contract/Sentinel/MemberReport.cs", " Running,", "Warming,"),
        new(
            "infra/RedisInfra.Contract/Pods/PeerMessage.cs", "public bool HasNews { get; init; }",
            "public bool IsFromNewAgent { get; init; }"),
        new("infra/RedisInfra.Agent/Pods/Pod.cs", "(endPoint, question", "with { IsFromNewAgent = true }"),
        new("infra/RedisInfra.Agent/Sentinel/SetPeers.cs", "private long? _queriedAt;", $$"""
            private int _oldQuestions;

            private async Task<PeerMessage> ReportWarmingAsync()
            {
                var report = await _report();
                Console.WriteLine("{{SentNewValue}}");
                return report with { Member = report.Member! with { Phase = MemberPhase.Warming } };
            }
            """),
        new("infra/RedisInfra.Agent/Sentinel/SetPeers.cs", "NoteNews(question.Host);", """
            if (_files.Kind == ServerKind.Member && !question.IsFromNewAgent && _oldQuestions++ % 3 == 0)
                return ReportWarmingAsync();
            """),
    ];
}

/// <summary>Inserts code into a source file.</summary>
/// <param name="Path">The file, from the root of the repository.</param>
/// <param name="Anchor">A string that the file contains exactly once.</param>
/// <param name="Code">What is inserted after the anchor.</param>
internal sealed record SourcePatch(string Path, string Anchor, string Code)
{
    /// <summary>The patched content of the file below this folder.</summary>
    public string ReadPatched(string root)
    {
        var source = File.ReadAllText($"{root}/{Path}");
        Assert.True(source.Split(Anchor).Length == 2, $"{Path} must contain \"{Anchor}\" once. Update NextVersion.");
        return source.Replace(Anchor, $"{Anchor}\n{Code}");
    }
}
