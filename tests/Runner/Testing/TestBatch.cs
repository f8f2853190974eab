namespace RedisInfra.Runner.Testing;

/// <summary>Test classes of one suite that run side by side, and together take a few minutes.</summary>
/// <param name="Suite">The suite of the classes.</param>
/// <param name="Classes">The full names of the classes.</param>
internal sealed record TestBatch(Suite Suite, IReadOnlyList<string> Classes)
{
    /// <summary>The filter of <c>dotnet test</c> for the classes.</summary>
    public string Filter => string.Join('|', Classes.Select(name => $"FullyQualifiedName~{name}."));

    /// <summary>The first class depends on the commit, because there may be no time for the last batches.</summary>
    public static IEnumerable<TestBatch> Split(Suite suite, IEnumerable<string> tests, int rotation)
    {
        var classes = tests.Select(TestResult.ClassOf).Distinct().Order(StringComparer.Ordinal).ToList();
        return FeatureOrder.Rotate(classes, rotation)
            .Chunk(suite.ClassesPerBatch)
            .Select(chunk => new TestBatch(suite, chunk));
    }
}
