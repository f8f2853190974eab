using System.Diagnostics;
using RedisInfra.Cli.Common.Tools;

namespace Lab.Tests.Upgrades;

/// <summary>A step that builds the baseline. Without its commit, the step is skipped, and says why.</summary>
public sealed class BaselineStepAttribute : StepAttribute
{
    public BaselineStepAttribute()
    {
        if (Skip is null && !HasBaseline())
        {
            Skip = $"It builds the commit {Baseline.Name} from the git history, which this copy of the repository "
                + "lacks. Install git, and use a full clone, or run `git fetch --unshallow`.";
        }
    }

    private static bool HasBaseline() => SearchPath.Has("git")
        && Process.RunAndCaptureText("git", [.. Baseline.GitOptions, "cat-file", "-e", Baseline.Commit])
            .ExitStatus.ExitCode == 0;
}
