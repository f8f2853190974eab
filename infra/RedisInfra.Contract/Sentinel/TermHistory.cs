using RedisInfra.Contract.Documents;

namespace RedisInfra.Contract.Sentinel;

/// <summary>
/// The last terms of a member's data. They are stored in a file beside the data, where no client can write.
/// </summary>
/// <param name="Terms">The latest first.</param>
public sealed record TermHistory(IReadOnlyList<Term> Terms) : IDocument
{
    private const int MaxTerms = 16;

    /// <summary>The term of the data in a server.</summary>
    /// <param name="replicationId">
    /// The server's replication id. A snapshot has the replication id of the term in which it was saved.
    /// </param>
    public Term TermOf(string? replicationId) =>
        Terms.FirstOrDefault(term => term.ReplicationId == replicationId)
        ?? (Terms is [var last, ..] ? last : Term.None);

    /// <summary>The numbers of all its terms, the latest first.</summary>
    public IReadOnlyList<long> Numbers() => [.. Terms.Select(term => term.Number)];

    /// <summary>The history after the data has reached a term.</summary>
    public TermHistory With(Term term) => new([term, .. Terms.Take(MaxTerms - 1)]);
}
