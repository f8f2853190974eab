using RedisInfra.Kubernetes;
using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>The deployment "orders" takes over an installation that is laid out as charts do it.</summary>
public abstract class ChartLab(ITestOutputHelper output) : TakeoverLab(output)
{
    /// <summary>Enough for a copy in many batches while clients write. The benchmark takes over a million.</summary>
    protected const int KeyCount = 100_000;

    protected static string Ours => CliProject.MemberLabels("orders");

    private protected Charts Old => new(Project);

    private protected ManyKeys Keys => new(Project, Charts.Password);

    protected void Write(string topology, string service, string more = "") => Project.WriteDeployment("orders", $$"""
        topology: {{topology.Replace(", ", "\n")}}
        {{Charts.Login}}
        resources: { cpu: 20m }
        storage: { claims: { size: 1Gi } }
        aliases: [ {{service}} ]
        takeOver: { service: {{service}}{{more}} }
        """);

    /// <summary>The record of the takeover's progress; "" before the takeover begins.</summary>
    protected async Task<string> RecordAsync() =>
        (await Project.GetAsync("Secret", "orders-takeover")).SecretText("record") ?? "";
}
