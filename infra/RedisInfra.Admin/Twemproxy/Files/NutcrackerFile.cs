using System.Collections.Immutable;
using System.Globalization;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Twemproxy.Ring;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Admin.Twemproxy.Files;

/// <summary>Reads nutcracker's configuration files like nutcracker 0.5, and reports all errors at once.</summary>
public static class NutcrackerFile
{
    /// <summary>Reads the pools of a configuration.</summary>
    /// <param name="text">The content of the file.</param>
    /// <param name="file">The name of the file, for messages.</param>
    /// <exception cref="DiagnosticException">nutcracker would refuse the file; contains all reasons.</exception>
    public static ImmutableArray<RingPool> Read(string text, string file)
    {
        var found = new List<Diagnostic>();
        var entries = NutcrackerYaml.Read(text, file, found);
        var pools = new List<(RingPool Pool, int Line)>();
        foreach (var entry in entries.Where(entry => !entry.Entries.IsDefault))
            pools.Add((new NutcrackerPoolReader(file, entry, found).Read(), entry.Line));
        Twice(pools.Select(pool => (pool.Pool.Name, pool.Line)), "a pool of that name", file, found);
        Twice(pools.Where(pool => pool.Pool.Listen.Length > 0).Select(pool => (pool.Pool.Listen, pool.Line)),
            "a pool that listens there", file, found);
        if (found.Count > 0)
            throw new DiagnosticException([.. found.OrderBy(LineOf)]);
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
            file, text, remedy: $"Set takeOver.pool, or --pool for redisinfra inspect, to one of {names}."));
    }

    /// <summary>Reports texts that occur more than once.</summary>
    internal static void Twice(
        IEnumerable<(string Text, int Line)> all, string what, string file, List<Diagnostic> found)
    {
        foreach (var same in all.GroupBy(one => one.Text).Where(same => same.Count() > 1))
        {
            found.Add(TwemproxyErrors.InvalidFile.At(
                $"{file}:{same.Last().Line}",
                $"\"{same.Key}\" appears twice: line {same.First().Line} already has {what}.",
                remedy: "Remove or rename one of them."));
        }
    }

    /// <summary>The line number of a finding; all places here are "file:line".</summary>
    private static int LineOf(Diagnostic found) =>
        int.Parse(found.Where.AsSpan(found.Where.LastIndexOf(':') + 1), CultureInfo.InvariantCulture);
}
