using RedisInfra.Cli.Common.Tools;

namespace RedisInfra.Tests;

/// <summary>A test that runs a program. Without the program, it is skipped.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ProgramFactAttribute : FactAttribute
{
    public ProgramFactAttribute(string program) => Skip = SkipReason(program);

    internal static string? SkipReason(string program) =>
        SearchPath.Has(program) ? null : $"There is no {program} on the PATH.";
}
