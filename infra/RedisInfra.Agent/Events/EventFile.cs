using RedisInfra.Agent.Events.Planning;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Events;
using RedisInfra.Contract.Pods;

namespace RedisInfra.Agent.Events;

/// <summary>
/// A copy of the <see cref="EventRecorder"/>'s history. The copy in the pod's memory is for the next agent of this pod,
/// and the copy on the volume (<see cref="VolumeEventFile"/>) is for the member's next pod.
/// </summary>
internal sealed class EventFile
{
    public const string Name = "events.json";

    /// <summary>The longest time for which frequent kinds of events stay unsaved.</summary>
    private static readonly TimeSpan s_saveInterval = TimeSpan.FromSeconds(10);

    private readonly Pod _pod;
    private readonly string _path;
    private readonly Pause _pause;
    private Content? _saved;

    public EventFile(Pod pod, string path)
    {
        _pod = pod;
        _path = path;
        _pause = new(pod.Time);
        pod.Events.Recorded += added =>
        {
            if (added.Kind is not (EventKind.Routine or EventKind.Memory))
                _pause.End();
        };
    }

    private string Owner => $"{_pod.Variable(PodLayout.PodNamespace)}/{_pod.Variable(PodLayout.Member)}";

    private Content Current => new(Owner, _pod.Events.History, _pod.Events.Role);

    /// <summary>Continues the history of the pod's previous agent before it first awaits, and never ends.</summary>
    public static async Task KeepInPodAsync(Pod pod)
    {
        var file = new EventFile(pod, pod.PathOf($"{PodLayout.RunFolder}/{Name}"));
        Try(file.Resume);
        while (true)
        {
            await file.WaitForChangeAsync();
            Try(file.Save);
        }
    }

    /// <returns>The reason why the work has failed; null if it has succeeded.</returns>
    public static string? Try(Action work)
    {
        try
        {
            work();
            return null;
        }
        catch (Exception exception) when (Supervisor.IsExpected(exception))
        {
            return exception.Message;
        }
    }

    public async Task WaitForChangeAsync()
    {
        do
        {
            await _pause.WaitAsync(s_saveInterval);
        }
        while (Current == _saved);
    }

    public void Save()
    {
        var content = Current;
        _pod.Files.Write(_path, Document.Write(content));
        _saved = content;
    }

    /// <inheritdoc cref="Read"/>
    public EventHistory? ReadHistory() => Read()?.History;

    private void Resume()
    {
        if (Read() is not { } previous)
        {
            var place = _pod.Variable(PodLayout.NodeName) is [_, ..] node ? $" on the node {node}" : "";
            _pod.Events.Write(EventNames.PodStart, $"the pod has started{place}");
            return;
        }

        _pod.Events.Inherit(previous.History);
        _pod.Events.Role = previous.Role;
        _pod.Events.Write(EventNames.AgentRestart, "the agent has restarted, and recorded nothing while it was down");
    }

    /// <summary>Null if the file is missing or unreadable, or came with the data of another member.</summary>
    private Content? Read()
    {
        var content = Document.Read<Content>(_pod.Files.Read(_path)).Value;
        return content?.Owner == Owner ? content : null;
    }

    private sealed record Content(string Owner, EventHistory History, RoleState Role) : IDocument;
}
