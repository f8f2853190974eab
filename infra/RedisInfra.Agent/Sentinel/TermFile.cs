using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel;

/// <summary>The terms of a member's data, on the member's volume.</summary>
internal sealed class TermFile
{
    private readonly IFiles _files;
    private readonly string _path;
    private bool _isSaved = true;

    public TermFile(Pod pod)
    {
        _files = pod.Files;
        _path = $"{pod.ServerFolder}/{Path.GetFileName(PodLayout.Terms)}";
        var stored = Document.Read<TermHistory>(_files.Read(_path));
        History = stored.Value ?? new([]);
        IsUnreadable = stored.Flaw is not null;
    }

    public TermHistory History { get; private set; }

    /// <inheritdoc cref="MemberReport.HasUnreadableTerms"/>
    public bool IsUnreadable { get; private set; }

    /// <summary>Adds a term, which takes effect at once. <see cref="TrySave"/> writes it to the volume.</summary>
    public void Add(Term term)
    {
        History = History.With(term);
        IsUnreadable = false;
        _isSaved = false;
    }

    public void Delete()
    {
        _files.Delete(_path);
        History = new([]);
        IsUnreadable = false;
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
            _files.Write(_path, Document.Write(History));
            _isSaved = true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The next step tries again.
        }
    }
}
