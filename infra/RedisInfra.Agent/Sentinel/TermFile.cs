using System.Text.Json;
using System.Text.Json.Serialization;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel;

/// <summary>The terms of a member's data, on the member's volume.</summary>
internal sealed partial class TermFile
{
    private readonly IFiles _files;
    private readonly string _path;
    private bool _isSaved = true;

    public TermFile(Pod pod)
    {
        _files = pod.Files;
        _path = pod.PathOf(PodLayout.Terms);
        History = Read() ?? new([]);
    }

    public TermHistory History { get; private set; }

    /// <summary>Adds a term, which takes effect at once. <see cref="TrySave"/> writes it to the volume.</summary>
    public void Add(Term term)
    {
        History = History.With(term);
        _isSaved = false;
    }

    public void Delete()
    {
        _files.Delete(_path);
        History = new([]);
        _isSaved = true;
    }

    /// <summary>
    /// Writes unsaved terms to the volume. Errors are ignored, because a member with a full disk must still switch over
    /// and follow a new master.
    /// </summary>
    public void TrySave()
    {
        if (_isSaved)
            return;
        try
        {
            _files.Write(_path, JsonSerializer.Serialize(History, TermJson.Default.TermHistory));
            _isSaved = true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The next step tries again.
        }
    }

    /// <summary>Null if the file is missing or damaged.</summary>
    private TermHistory? Read()
    {
        try
        {
            return JsonSerializer.Deserialize(_files.Read(_path) ?? "null", TermJson.Default.TermHistory);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    [JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
    [JsonSerializable(typeof(TermHistory))]
    private sealed partial class TermJson : JsonSerializerContext;
}
