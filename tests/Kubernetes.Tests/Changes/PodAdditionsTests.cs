using RedisInfra.Components;

namespace Kubernetes.Tests.Changes;

/// <summary>Sidecars and volumes of users, and an application that only knows its binding Secret.</summary>
public sealed class PodAdditionsTests : ProjectFixture
{
    private const string Password = "another:password@for/the-lab";

    /// <summary>Such as OpenShift assigns.</summary>
    private const string AnyUser = "userId: 1000680000, groupId: 1000680000";

    private static readonly string[] s_servers = ["alone-0", "pool-main-0", "set-0", "set-1", "shards-0-0", "zk-0"];

    [LabFact]
    public async Task Sidecar_InEveryTopology_RollsInAndSurvivesANewPassword()
    {
        Project.WriteAll(Additions("one", "helper"));
        await UpAsync();
        await Project.WriteKeysAsync();
        await SidecarsReadAsync("helper", "one");

        Project.WriteAll($"{Additions("two", "helper", "newcomer")} password: \"{Password}\",");
        await UpAsync();

        await SidecarsReadAsync("newcomer", "two");
        await Project.HasKeysAsync();
        Assert.Equal(Password, await Project.SecretAsync("pool-binding-main", "password"));
        // The sidecar of one deployment is the application of another.
        var uri = await Project.SecretAsync("shards-binding", "uri");
        Assert.Contains(
            "kept",
            await Project.KubectlAsync(
                "exec", "alone-0", "-c", "helper", "--", "redis-cli", "-c", "--insecure", "-u", uri, "GET", "key"));
    }

    /// <summary>An init container writes the word to a volume, which it shares with the sidecars.</summary>
    private static string Additions(string word, params string[] sidecars)
    {
        var containers = sidecars.Select(name => Container(name, "trap exit TERM; sleep 9999 & wait"));
        return $$"""
            pod: { {{AnyUser}},
                   sidecars: [ {{string.Join(", ", containers)}} ],
                   initContainers: [ {{Container("fetch", $"echo {word} > /mnt/word")}} ],
                   volumes: [ { name: more, emptyDir: {} } ], volumeMounts: [ { name: more, mountPath: /mnt } ] },
            """.ReplaceLineEndings(" ");
    }

    private static string Container(string name, string script) => $$"""
        { name: {{name}}, image: "{{Images.Redis}}", command: [ sh, -c, "{{script}}" ],
          securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ ALL ] } },
          volumeMounts: [ { name: more, mountPath: /mnt } ] }
        """;

    private async Task SidecarsReadAsync(string sidecar, string word)
    {
        foreach (var pod in s_servers)
            Assert.Contains(word, await Project.KubectlAsync("exec", pod, "-c", sidecar, "--", "cat", "/mnt/word"));
    }

    /// <summary>Every pod of five deployments starts, and a trial pod before each deployment.</summary>
    private async Task UpAsync()
    {
        await using var run = Project.Start("up", "--yes", "--skip-preview");
        (await run.EndAsync(2 * CliProject.Limit)).Succeeded();
    }
}
