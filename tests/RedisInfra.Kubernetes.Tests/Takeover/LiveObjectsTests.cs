using System.Text.Json.Nodes;
using RedisInfra.Kubernetes.Takeover;
using RedisInfra.Model.Takeover.Leftovers;

namespace RedisInfra.Kubernetes.Tests.Takeover;

public class LiveObjectsTests
{
    [Fact]
    public void Read_CronJob_FindsEveryReferenceOfItsPods()
    {
        var cronJob = Read("""
            { "kind": "CronJob", "spec": { "jobTemplate": { "spec": { "template": { "spec": {
                "serviceAccountName": "a",
                "imagePullSecrets": [ { "name": "registry" } ],
                "initContainers": [ { "envFrom": [ { "secretRef": { "name": "b" } } ] } ],
                "containers": [ { "env": [ { "valueFrom": { "configMapKeyRef": { "name": "c" } } } ] } ],
                "volumes": [
                    { "secret": { "secretName": "d" } },
                    { "projected": { "sources": [ { "secret": { "name": "e" } } ] } },
                    { "persistentVolumeClaim": { "claimName": "f" } } ] } } } } } }
            """);

        Assert.Equal(
            ["ServiceAccount a", "Secret b", "ConfigMap c", "Secret d", "Secret e", "PersistentVolumeClaim f"],
            cronJob.Uses.Select(id => $"{id}"));
        Assert.Equal("registry", Assert.Single(cronJob.PullSecrets).Name);
    }

    [Theory]
    [InlineData("""{ "managedFields": [ { "manager": "argocd-controller" } ] }""", "Argo CD")]
    [InlineData("""{ "annotations": { "argocd.argoproj.io/tracking-id": "shop" } }""", "Argo CD")]
    [InlineData("""{ "annotations": { "argocd.argoproj.io/sync-wave": "1" } }""", null)]
    [InlineData("""{ "labels": { "helm.toolkit.fluxcd.io/name": "shop" } }""", "Flux")]
    public void Read_Metadata_NamesTheController(string metadata, string? expected) =>
        Assert.Equal(expected, Read($$"""{ "kind": "StatefulSet", "metadata": {{metadata}} }""").Controller);

    private static LiveObject Read(string json) => LiveObjects.Read(JsonNode.Parse(json)!.AsObject());
}
