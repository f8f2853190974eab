namespace Lab.Tests.Harness;

/// <summary>A deployment of each topology with its NetworkPolicies, in the near namespace of a network.</summary>
public sealed class ProtectedDeployments : IAsyncLifetime
{
    private const string Small = "{ cpu: 10m, memory: 64Mi }";
    private const string InPods = "storage: { ephemeral: {} }";

    private CliProject _project = null!;

    public LabNetwork Network { get; } = new();

    public async Task InitializeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        _project = await CliProject.CreateAsync();
        await Network.InitializeAsync();
        await File.WriteAllTextAsync(_project.StackFile, $$"""
            config:
              kubernetes:context: {{Lab.Context}}
              kubernetes:namespace: {{Network.Near.Name}}
              redis-infra:redis:
                shards: { topology: cluster, replicasPerShard: 0, {{InPods}}, resources: {{Small}} }
                set:
                  topology: sentinel
                  placement: { faultTolerance: none }
                  replicas: 1
                  clients: [ { namespace: {{Network.Far.Name}}, podLabels: { role: client } } ]
                  {{InPods}}
                  resources: {{Small}}
                  sentinelResources: {{Small}}
                  proxy: { replicas: 1, resources: {{Small}} }
                alone:
                  topology: standalone
                  service: { type: NodePort }
                  monitoring: { resources: {{Small}} }
                  metricsClients: [ { podLabels: { role: client } } ]
                  {{InPods}}
                  resources: {{Small}}
                pool:
                  topology: twemproxy
                  placement: { faultTolerance: none }
                  proxy: { replicas: 1, resources: {{Small}} }
                  pools:
                    main: { shards: 1, {{InPods}}, resources: {{Small}} }
                    twin: { port: 22122, shards: 1, replicasPerShard: 1, {{InPods}}, resources: {{Small}} }
                zk:
                  topology: zookeeper
                  servers: 3
                  clients: [ { namespaceLabels: { team: apps } } ]
                  {{InPods}}
                  resources: { cpu: 10m, memory: 256Mi }
            """);
        await _project.UsePublishedRolesAsync(hasClusterRole: false, Network.Near);
        (await _project.UpAsync()).Succeeded();
    }

    public async Task DisposeAsync()
    {
        if (LabObstacle.Reason is not null)
            return;
        await Network.DisposeAsync();
        await _project.DisposeAsync();
    }

    internal Task<CliResult> StatusAsync() => _project.RunAsync("status");
}
