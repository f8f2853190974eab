using RedisInfra.Agent.Errors;
using RedisInfra.Contract.Backups;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent.Backups;

/// <summary>
/// Adds the libraries of functions that the masters lack. A library or a function that a master has is kept, because
/// an application may have loaded it since the backup.
/// </summary>
internal sealed class RestoreLibraries(BackupSettings settings)
{
    private readonly SortedSet<string> _differing = new(StringComparer.Ordinal);
    private readonly SortedSet<string> _displaced = new(StringComparer.Ordinal);

    /// <summary>The clauses of the summary about libraries that weren't restored.</summary>
    public IEnumerable<string> Summarize()
    {
        if (_differing.Count > 0)
            yield return $"these libraries differ from the backup, and were kept: {Amounts.List(_differing)}";
        if (_displaced.Count > 0)
        {
            yield return "these libraries were left out, because other libraries have their functions: "
                + Amounts.List(_displaced);
        }
    }

    /// <param name="masters">The masters that are filled.</param>
    /// <param name="libraries">The libraries of all files.</param>
    /// <exception cref="DiagnosticException">A master refuses the code of a library.</exception>
    public async Task LoadAsync(IEnumerable<KeyServer> masters, IReadOnlyList<FunctionLibrary> libraries)
    {
        var refusals = await Task.WhenAll(masters.Select(master => LoadAsync(master, libraries)));
        List<Diagnostic> faults = [.. refusals.SelectMany(ofMaster => ofMaster).Distinct()];
        if (faults.Count > 0)
            throw new DiagnosticException(faults);
    }

    private async Task<List<Diagnostic>> LoadAsync(KeyServer master, IReadOnlyList<FunctionLibrary> libraries)
    {
        var existing = FunctionLibrary.Read(await master.ExecuteAsync(FunctionLibrary.ListCommand, default))
            .ToLookup(library => library.Name.Text, library => library.Code.Text);
        var differing = libraries.Where(library => existing[library.Name.Text].Any(code => code != library.Code.Text));
        lock (_differing)
            _differing.UnionWith(differing.Select(library => library.Name.Text));

        List<Diagnostic> faults = [];
        foreach (var library in libraries.ExceptBy(existing.Select(kept => kept.Key), library => library.Name.Text))
        {
            var name = library.Name.Text;
            var replies = await master.SendAsync([RespCommand.FromWords("FUNCTION", "LOAD", library.Code)], default);
            if (replies is not [{ IsError: true } error] || error.Text == $"ERR Library '{name}' already exists")
                continue;
            if (error.ErrorCode != "ERR")
                throw new RedisErrorException($"FUNCTION LOAD of {name}", error.Text);

            var hasFunctionOfOthers = error.Text.StartsWith("ERR Function ", StringComparison.Ordinal)
                && error.Text.EndsWith(" already exists", StringComparison.Ordinal);
            if (hasFunctionOfOthers)
            {
                lock (_displaced)
                    _displaced.Add(name);
            }
            else
            {
                faults.Add(AgentErrors.LibraryConflict.At(
                    settings.Deployment, $"The servers can't load the library {name}: {error.Text.TrimEnd('.')}."));
            }
        }

        return faults;
    }
}
