using RedisInfra.Model.Backups;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Copying;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Info;
using RedisInfra.Redis.Resp;
using static RedisInfra.Agent.BackupCommand;

namespace RedisInfra.Agent;

/// <summary>Checks before the first write that the servers can read every key, and have memory for all keys.</summary>
internal sealed class RestoreSurvey(BackupSettings settings, RestoreSource source, RestoreTarget target)
{
    private readonly double[] _memory = new double[target.Masters.Count];
    private readonly HashSet<string> _types = [];
    private readonly List<Diagnostic> _faults = [];

    /// <summary>The code of each library of functions, by its name.</summary>
    public Dictionary<string, RespValue> Libraries { get; } = [];

    /// <summary>The files, as the temporary server has found them.</summary>
    public List<BackupFile> Files { get; } = [];

    public RestoreRoom Room => new(settings, source.Files.Backup?.Id, Files);

    /// <summary>The keys that will be copied.</summary>
    public long Keys { get; private set; }

    /// <summary>The keys that are left out, because their shard didn't serve them.</summary>
    public long MisplacedKeys { get; private set; }

    /// <exception cref="DiagnosticException">All reasons why the restore can't be done.</exception>
    public async Task RunAsync()
    {
        foreach (var (index, file) in source.Files.All.Index())
        {
            JobPod.Log.Write("check", $"checking file {index + 1} of {source.Files.All.Count}");
            var info = await source.LoadAsync(index);
            Files.Add(file with
            {
                Keys = info.KeyCount,
                Databases = [.. info.Databases.Where(settings.Restore!.Scope.HasDatabase)],
                PersistentKeys = info.PersistentKeys,
                ExpiringHashes = info.ExpiringHashCount,
            });
            if (settings.Restore!.Scope.HasLibraries())
                await ReadLibrariesAsync();
            await MeasureAsync(file, info);
        }

        var supportsFieldExpiry = await RestoreTarget.SupportsFieldExpiryAsync(target.Masters[0].Server);
        _faults.AddRange(new RestorePlanner(settings).Check(Files, supportsFieldExpiry));
        foreach (var (master, memory) in target.Masters.Zip(_memory))
        {
            var keys = Keys * memory / Math.Max(1, _memory.Sum());
            if (Room.Check(master.Reading, (long)memory, (long)keys) is { } lackOfMemory)
                _faults.Add(lackOfMemory);
        }

        if (_faults is not [])
            throw new DiagnosticException([.. _faults.Distinct()]);
    }

    /// <summary>Divides the file's memory among the masters, in proportion to the sizes of their keys.</summary>
    private async Task MeasureAsync(BackupFile file, InfoText info)
    {
        // The last element is for the keys outside of the scope.
        var bytes = new long[_memory.Length + 1];
        var copier = source.CopierOf(file, target, onMisplacedKey: () => MisplacedKeys++);
        foreach (var database in info.Databases)
        {
            await source.Server.ExecuteAsync(RespCommand.FromWords("SELECT", database), default);
            await copier.EachPartAsync(
                (part, cancellationToken) =>
                {
                    var isInScope = part.Owner < _memory.Length && settings.Restore!.Scope.HasDatabase(database);
                    bytes[isInScope ? part.Owner : _memory.Length] += part.Bytes;
                    if (!isInScope)
                        return Task.CompletedTask;
                    Keys += part.Keys.Count;
                    return CheckTypesAsync(copier, part, cancellationToken);
                },
                default);
        }

        for (var i = 0; i < _memory.Length; i++)
            _memory[i] += (double)info.DataMemory * bytes[i] / Math.Max(1, bytes.Sum());
    }

    /// <summary>Tries one key of each type that can't be rebuilt by commands.</summary>
    private async Task CheckTypesAsync(KeyCopier copier, KeyPart part, CancellationToken cancellationToken)
    {
        var types = await source.Server.ExecuteAsync(
            [.. part.Keys.Select(key => RespCommand.FromWords("TYPE", key))], cancellationToken);
        foreach (var (key, type) in part.Keys.Zip(types.Select(type => type.Text)))
        {
            if (KeyRebuilder.Knows(type) || _types.Contains(type))
                continue;
            var dumps = await copier.DumpAsync([key], "PEXPIRETIME", cancellationToken);
            if (dumps.Single() is not { IsGone: false } dumped)
                continue;

            _types.Add(type);
            if (!await target.Masters[part.Owner].Writer.CanReadAsync(dumped, cancellationToken))
            {
                _faults.Add(BackupErrors.KeysDoNotFit.At(
                    settings.Deployment, $"The files have keys of type {type}, which the servers can't read.",
                    remedy: "Restore into servers with the version and the modules of the old ones."));
            }
        }
    }

    private async Task ReadLibrariesAsync()
    {
        var reply = await source.Server.ExecuteAsync(FunctionLibrary.ListCommand, default);
        foreach (var library in FunctionLibrary.Read(reply))
        {
            var name = library.Name.Text;
            var code = library.Code;
            if (ServerMarker.IsMarker(name))
                continue;
            Libraries.TryAdd(name, code);
            if (Libraries[name].Text == code.Text)
                continue;

            // Different versions in the files don't matter if every master has the library, because the restore keeps
            // it.
            var loaded = await target.ExecuteAsync(new ServerMarker(name).Read);
            if (loaded.Any(libraries => libraries.Items is []))
            {
                _faults.Add(BackupErrors.LibraryConflict.At(
                    settings.Place, $"The files have different versions of the library {name}."));
            }
        }
    }
}
