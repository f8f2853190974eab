using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Ring;

namespace RedisInfra.Admin.Twemproxy.Files;

/// <summary>Reads nutcracker's configuration files like nutcracker 0.5, and reports all errors at once.</summary>
internal static class NutcrackerFile
{
    /// <summary>Reads the pools of a configuration.</summary>
    /// <param name="text">The content of the file.</param>
    /// <param name="file">The name of the file, for messages.</param>
    /// <exception cref="DiagnosticException">nutcracker would refuse the file; contains all reasons.</exception>
    public static ImmutableArray<RingPool> Read(string text, string file)
    {
        var findings = new List<Diagnostic>();
        var entries = NutcrackerYaml.Read(text, file, findings);
        var pools = new List<(RingPool Pool, int Line)>();
        foreach (var entry in entries.Where(entry => !entry.Entries.IsDefault))
            pools.Add((new NutcrackerPoolReader(file, entry, findings).Read(), entry.Line));

        var names = pools.Select(entry => (entry.Pool.Name, entry.Line));
        ReportDuplicates(names, "a pool of that name", file, findings);
        var listeners = pools.Where(entry => entry.Pool.Listen != "").Select(entry => (entry.Pool.Listen, entry.Line));
        ReportDuplicates(listeners, "a pool that listens there", file, findings);
        if (findings.Count > 0)
            throw new DiagnosticException([.. findings.OrderBy(LineOf)]);
        return [.. pools.Select(pool => pool.Pool)];
    }

    /// <summary>Returns the pool with this name, or the only pool if no name is given.</summary>
    /// <exception cref="DiagnosticException">The pool doesn't exist, or there are several.</exception>
    public static RingPool Choose(ImmutableArray<RingPool> pools, string? name, string file)
    {
        var names = string.Join(", ", pools.Select(pool => pool.Name));
        if (name is null && pools.Length == 1)
            return pools[0];
        if (pools.FirstOrDefault(pool => pool.Name == name) is { } chosen)
            return chosen;
        var text = name is null ? "The file has several pools." : $"The file has no pool \"{name}\".";
        throw new DiagnosticException(TwemproxyErrors.PoolNotSelected.At(
            file, text, remedy: $"Name one of {names} in takeover.pool, or with `redisinfra inspect --pool`."));
    }

    /// <summary>Reports strings that occur more than once.</summary>
    internal static void ReportDuplicates(
        IEnumerable<(string Text, int Line)> values, string what, string file, List<Diagnostic> findings)
    {
        foreach (var duplicates in values.GroupBy(value => value.Text).Where(duplicates => duplicates.Count() > 1))
        {
            findings.Add(TwemproxyErrors.InvalidFile.At(
                $"{file}:{duplicates.Last().Line}",
                $"\"{duplicates.Key}\" appears twice: line {duplicates.First().Line} already has {what}.",
                remedy: "Remove or rename one of them."));
        }
    }

    /// <summary>The line number of a finding; all locations here are "file:line".</summary>
    private static int LineOf(Diagnostic finding) =>
        int.Parse(finding.Where.AsSpan(finding.Where.LastIndexOf(':') + 1), CultureInfo.InvariantCulture);
}
