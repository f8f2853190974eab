using System.Text.Json;
using System.Text.Json.Serialization;
using RedisInfra.Model.Agents;
using RedisInfra.Model.Sentinel.Failover;

namespace RedisInfra.Agent;

/// <summary>The terms of a member's data, on its volume.</summary>
internal sealed partial class TermFile
{
    private readonly string _path;
    private bool _isWritten = true;

    public TermFile()
    {
        _path = Pod.PathOf(PodLayout.Terms);
        try
        {
            History = JsonSerializer.Deserialize(File.ReadAllBytes(_path), TermJson.Default.TermHistory)!;
        }
        catch (Exception exception) when (exception is FileNotFoundException or JsonException)
        {
            History = new([]);
        }
    }

    public TermHistory History { get; private set; }

    /// <summary>It holds at once. <see cref="Write"/> saves it.</summary>
    public void Add(Term term) => (History, _isWritten) = (History.With(term), false);

    public void Delete()
    {
        File.Delete(_path);
        (History, _isWritten) = (new([]), true);
    }

    /// <summary>Saves what isn't saved yet. A member with a full disk must still hand over and follow.</summary>
    public void Write()
    {
        try
        {
            if (!_isWritten)
                Pod.Write(_path, JsonSerializer.Serialize(History, TermJson.Default.TermHistory));
            _isWritten = true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The next step tries again.
        }
    }

    [JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
    [JsonSerializable(typeof(TermHistory))]
    private sealed partial class TermJson : JsonSerializerContext;
}
