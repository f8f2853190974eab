namespace Lab.Tests.Harness;

/// <summary>Tests that run alone, because they measure, or stop parts of the lab.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class WholeLabCollection
{
    public const string Name = "whole lab";
}
