using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Takeover.Planning;

/// <summary>The clients that a switch would cut off: docs/reference/takeover-sources.md#clients.</summary>
internal sealed class ClientReport
{
    /// <summary>What is certain to happen, each as a clause. It needs allowClientChanges.</summary>
    public List<string> Changes { get; } = [];

    /// <summary>What may happen, each as a clause.</summary>
    public List<string> Warnings { get; } = [];

    public List<UncheckedClients> Unchecked { get; } = [];

    public static ClientReport Create(TakeoverRequest request, Installation source, SourceAcl? acl, ClientCensus census)
    {
        var report = new ClientReport();
        var clients = census.FindClients(source);
        var addresses = new ClientAddresses(source, census);
        var applications = clients.Where(client => client.Origin == ClientOrigin.Application)
            .Where(client => client.IsConnected || addresses.NamesSource(client))
            .ToList();

        if (request.Target.Admission is { } admission)
            new AdmissionRules(admission).Check(applications, report);
        addresses.Check(applications, report);
        new ClientPermissions(request, source, clients).Check(acl, report);
        census.ReportBlindSpots(source, clients, report);
        return report;
    }

    /// <summary>Adds a change that names these clients, if there are any.</summary>
    public void Refuse(IEnumerable<SourceClient> clients, Func<string, string> clause) => Add(Changes, clients, clause);

    /// <summary>Adds a warning that names these clients, if there are any.</summary>
    public void Warn(IEnumerable<SourceClient> clients, Func<string, string> clause) => Add(Warnings, clients, clause);

    private static void Add(List<string> clauses, IEnumerable<SourceClient> clients, Func<string, string> clause)
    {
        if (SourceClient.Names(clients) is { Length: > 0 } names)
            clauses.Add(clause(names));
    }
}
