using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Agent;

/// <summary>
/// Adds the libraries of functions that the masters lack. A library or a function that a master has is kept, because
/// an application has loaded it, so it is newer than the backup.
/// </summary>
internal sealed class RestoreLibraries(BackupSettings settings)
{
    private readonly SortedSet<string> _displaced = new(StringComparer.Ordinal);

    /// <summary>The clause of the summary about libraries that were left out; empty if there are none.</summary>
    public IEnumerable<string> Summary => _displaced.Count == 0
        ? []
        : [$"these libraries were left out, because other libraries have their functions: {Amounts.List(_displaced)}"];

    /// <param name="masters">The masters that are filled.</param>
    /// <param name="libraries">The code of each library in the files, by its name.</param>
    /// <exception cref="DiagnosticException">A master refuses the code of a library.</exception>
    public async Task LoadAsync(IEnumerable<KeyServer> masters, IReadOnlyDictionary<string, RespValue> libraries)
    {
        var refusals = await Task.WhenAll(masters.Select(master => LoadAsync(master, libraries)));
        List<Diagnostic> faults = [.. refusals.SelectMany(ofMaster => ofMaster).Distinct()];
        if (faults.Count > 0)
            throw new DiagnosticException(faults);
    }

    private async Task<List<Diagnostic>> LoadAsync(KeyServer master, IReadOnlyDictionary<string, RespValue> libraries)
    {
        var existing = FunctionLibrary.Read(await master.ExecuteAsync(FunctionLibrary.ListCommand, default));
        List<Diagnostic> faults = [];
        foreach (var name in libraries.Keys.Except(existing.Select(library => library.Name.Text)))
        {
            var replies = await master.SendAsync([RespCommand.FromWords("FUNCTION", "LOAD", libraries[name])], default);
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
                faults.Add(BackupErrors.LibraryConflict.At(
                    settings.Deployment, $"The servers can't load the library {name}: {error.Text.TrimEnd('.')}."));
            }
        }

        return faults;
    }
}
