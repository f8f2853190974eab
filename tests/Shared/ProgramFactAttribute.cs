using RedisInfra.Cli.Common;
using RedisInfra.Cli.Common.Tools;

namespace RedisInfra.Tests;

/// <summary>A test that runs a program. Without the program, it is skipped, except in continuous integration.</summary>
[AttributeUsage(AttributeTargets.Method)]
public sealed class ProgramFactAttribute : FactAttribute
{
    public ProgramFactAttribute(string program) => Skip = SkipReason(program);

    internal static string? SkipReason(string program) => SearchPath.Has(program) || ContinuousIntegration.IsActive
        ? null
        : $"there is no {program} on the PATH: ./redisinfra test installs it on Debian";
}
