using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Sentinel;

namespace RedisInfra.Agent.Sentinel;

/// <summary>The terms of a member's data, on the member's volume.</summary>
internal sealed class TermFile(Pod pod)
{
    private readonly VolumeDocument<TermHistory> _file = new(pod, PodLayout.Terms);

    public TermHistory History => _file.Value ?? new([]);

    /// <inheritdoc cref="MemberReport.HasUnreadableTerms"/>
    public bool IsUnreadable => _file.IsUnreadable;

    /// <summary>Adds a term, which takes effect at once. <see cref="TrySave"/> writes it to the volume.</summary>
    public void Add(Term term) => _file.Set(History.With(term));

    public void Delete()
    {
        _file.Set(null);
        TrySave();
    }

    /// <inheritdoc cref="VolumeDocument{T}.TrySave"/>
    public void TrySave() => _file.TrySave();
}
