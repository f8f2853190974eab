using System.Text.Json.Nodes;
using RedisInfra.Provider.Rollout;

namespace RedisInfra.Provider.Tests.Rollout;

/// <summary>Each case has the pod spec of a pod, of the live template, and as declared before and now.</summary>
public sealed class TemplateUpdateTests
{
    private const string Redis = "{'name':'redis','image':'a'}";
    private const string Mirrored = "{'name':'redis','image':'mirror/a','imagePullPolicy':'IfNotPresent'}";
    private const string Mesh = "{'name':'mesh'}";
    private const string Probed = "{'name':'redis','image':'a','livenessProbe':{'tcpSocket':{'port':1}";

    [Theory]
    [InlineData("{}", "{'priorityClassName':'high'}", "priorityClassName")]
    [InlineData("{'securityContext':{'runAsUser':1,'fsGroup':1}}", "{'securityContext':{'fsGroup':1}}", "runAsUser")]
    [InlineData("{}", "{'automountServiceAccountToken':false}", "automountServiceAccountToken")]
    [InlineData("{}", "{'terminationGracePeriodSeconds':30,'tolerations':[]}", "")]
    [InlineData("{'resources':{'limits':{'memory':'1Gi'}}}", "{'resources':{'limits':{'memory':'1024Mi'}}}", "")]
    [InlineData("{'resources':{'limits':{'cpu':'1m'}}}", "{'resources':{'limits':{'cpu':'2m'}}}", "cpu")]
    [InlineData("{'initContainers':[{'name':'a'},{'name':'b'}]}", "{'initContainers':[{'name':'b'},{'name':'a'}]}",
        "initContainers")]
    [InlineData("{'containers':[{'name':'a'}]}", "{'containers':'unknown'}", "containers")]
    public void RestartReasons_PodIsUpToDate_AreWhatChanges(string old, string declared, string expected) =>
        Assert.Equal(expected, Reasons(old, old, old, declared));

    [Theory]
    [InlineData("{'dnsPolicy':'ClusterFirst'}", "{'dnsPolicy':'None'}", "{'dnsPolicy':'None'}", "{}")]
    [InlineData("{}", "{'serviceAccountName':'a','serviceAccount':'a'}", "{'serviceAccountName':'a'}", "{}")]
    [InlineData(
        $"{{'containers':[{Mesh},{Mirrored}]}}", $"{{'containers':[{Mesh},{Mirrored},{{'name':'log'}}]}}",
        $"{{'containers':[{Redis},{{'name':'log'}}]}}", $"{{'containers':[{Redis}]}}")]
    [InlineData(
        $"{{'containers':[{Probed},'timeoutSeconds':1}}}}]}}", $"{{'containers':[{Redis}]}}",
        $"{{'containers':[{Redis}]}}", $"{{'containers':[{Probed}}}}}]}}")]
    public void RestartReasons_RollbackBeforeTheRestart_AreNone(string pod, string live, string old, string declared)
    {
        Assert.Equal("", Reasons(pod, live, old, declared));
        Assert.NotEqual("", Reasons(pod, live, old, declared: old));
    }

    private static string Reasons(string pod, string live, string old, string declared)
    {
        var update = new TemplateUpdate(Template(old), Template(declared));
        return string.Join(' ', update.RestartReasons("StatefulSet", Template(pod), Template(live)).Distinct());
    }

    private static JsonObject Template(string spec) => new() { ["spec"] = JsonNode.Parse(spec.Replace('\'', '"')) };
}
