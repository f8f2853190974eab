using Redis.Tests.Harness;
using RedisInfra.Components;

namespace Redis.Tests.Sentinel;

/// <summary>The user that a Sentinel has for an exporter, in real Sentinels.</summary>
public sealed class SentinelExporterUserTests : SetTest
{
    /// <summary>What redis_exporter sends to Sentinels.</summary>
    private static readonly string[] s_wanted =
        ["client|setname", "info", "sentinel|ckquorum", "sentinel|masters", "sentinel|sentinels", "sentinel|slaves"];

    /// <summary>Asked for each command that a Sentinel has.</summary>
    [Fact]
    public async Task ExporterUser_EveryCommand_MayWhatAnExporterSendsAndNothingMore()
    {
        await Set.FormAsync();
        await Set.CanFailOverAsync();

        var names = (await Set.AskAsync(Set.Sentinels[0], "COMMAND", "LIST")).Split('\n');
        // A command with subcommands is none by itself.
        var single = names.Where(name => !names.Any(
            other => other.StartsWith(name + "|", StringComparison.Ordinal)));
        var allowed = new List<string>();
        foreach (var name in single)
        {
            if (await MayAsync(name))
                allowed.Add(name);
        }

        Assert.Equal(s_wanted, allowed.Except(["auth", "hello", "quit", "reset"]).Order(StringComparer.Ordinal));
        Assert.Contains("sentinel_masters:1", await AskAsExporterAsync("INFO"));
        Assert.StartsWith("OK 3 usable Sentinels", await AskAsExporterAsync("SENTINEL", "CKQUORUM", "cache"));
        Assert.StartsWith("NOPERM", await AskAsExporterAsync("SENTINEL", "FAILOVER", "cache"));
    }

    private Task<string> AskAsExporterAsync(params string[] command) =>
        Set.AskAsync(
            Set.Sentinels[0], (SystemUser.Exporter.Name, AccessFiles.PasswordOf(SystemUser.Exporter)), command);

    /// <summary>A dry run takes the right number of arguments only, so it is given more and more.</summary>
    private async Task<bool> MayAsync(string name)
    {
        List<string> command = ["ACL", "DRYRUN", SystemUser.Exporter.Name, .. name.Split('|')];
        for (var arguments = 0; arguments < 8; arguments++)
        {
            var output = await Set.AskAsync(Set.Sentinels[0], [.. command]);
            if (output == "OK")
                return true;
            if (output.Contains("no permissions", StringComparison.Ordinal))
                return false;
            Assert.Contains("wrong number of arguments", output);
            command.Add("x");
        }

        throw new InvalidOperationException($"{name} takes no number of arguments");
    }
}
