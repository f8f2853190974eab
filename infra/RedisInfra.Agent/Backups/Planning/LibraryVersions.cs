using RedisInfra.Agent.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Backups.Planning;

/// <summary>A restore gives all masters the same functions, so it can't choose between versions of a library.</summary>
public static class LibraryVersions
{
    /// <summary>Finds the libraries that stop a restore.</summary>
    /// <param name="place">The folder of the files.</param>
    /// <param name="libraries">The libraries of all files.</param>
    /// <param name="kept">The libraries that all masters have. The restore keeps them, so it needn't choose.</param>
    public static IEnumerable<Diagnostic> Check(
        string place, IEnumerable<(string Name, string Code)> libraries, IEnumerable<string> kept) => libraries
        .Distinct().GroupBy(library => library.Name).Where(versions => versions.Count() > 1)
        .Select(versions => versions.Key).Except(kept)
        .Select(name => AgentErrors.LibraryConflict.At(
            place,
            $"The files have different versions of the library {name}, so they can't be restored into new servers, "
            + "or into other servers that lack it."));
}
