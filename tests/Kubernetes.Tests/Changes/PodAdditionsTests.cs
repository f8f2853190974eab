using RedisInfra.Components;

namespace Kubernetes.Tests.Changes;

/// <summary>Sidecars and volumes of users, and an application that only knows its binding Secret.</summary>
public sealed class PodAdditionsTests
{
    private const string Password = "another:password@for/the-lab";

    /// <summary>Such as OpenShift assigns.</summary>
    private const string AnyUser = "userId: 1000680000, groupId: 1000680000";

    private static readonly string[] s_servers = ["alone-0", "pool-main-0", "set-0", "set-1", "shards-0-0", "zk-0"];

    [LabFact]
    public async Task Sidecar_InEveryTopology_RollsInAndSurvivesANewPassword()
    {
        await using var project = await CliProject.CreateAsync();
        project.WriteAll($"pod: {{ {AnyUser} }},");
        await UpAsync(project);
        await project.WriteKeysAsync();

        project.WriteAll(Additions("one"));
        await UpAsync(project);
        await HaveSidecarsAsync(project, "one");

        project.WriteAll($"{Additions("two")} password: \"{Password}\",");
        await UpAsync(project);
        await HaveSidecarsAsync(project, "two");
        await project.HasKeysAsync();
        Assert.Equal(Password, await project.SecretAsync("pool-binding-main", "password"));
        // The sidecar of one deployment is the application of another.
        var uri = await project.SecretAsync("shards-binding", "uri");
        Assert.Contains(
            "kept",
            await project.KubectlAsync(
                "exec", "alone-0", "-c", "helper", "--", "redis-cli", "-c", "--insecure", "-u", uri, "GET", "key"));
    }

    [LabFact]
    public async Task InitContainer_ThatFails_IsRefusedBeforeTheOnlyServerStops()
    {
        const string Server = "topology: standalone\nstorage: { claims: { size: 100Mi } }";
        await using var project = await CliProject.CreateAsync();
        project.WriteDeployment("alone", Server);
        await UpAsync(project);
        var before = await project.UidAsync("alone-0");

        project.WriteDeployment("alone", $$"""
            {{Server}}
            pod: { initContainers: [ { {{Container("fetch", "exit 3")}} } ], volumes: [ { name: more, emptyDir: {} } ] }
            """);
        var refused = await project.UpAsync();

        Assert.Contains("RI4813", refused.Output);
        Assert.Equal(before, await project.UidAsync("alone-0"));
    }

    private static string Additions(string word) => $$"""
        pod: { {{AnyUser}},
               sidecars: [ { {{Container("helper", "trap exit TERM; sleep 9999 & wait")}} } ],
               initContainers: [ { {{Container("fetch", $"echo {word} > /mnt/word")}} } ],
               volumes: [ { name: more, emptyDir: {} } ], volumeMounts: [ { name: more, mountPath: /mnt } ] },
        """.ReplaceLineEndings(" ");

    private static string Container(string name, string script) => $$"""
        name: {{name}}, image: "{{Images.Redis}}", command: [ sh, -c, "{{script}}" ],
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: [ ALL ] } },
        volumeMounts: [ { name: more, mountPath: /mnt } ]
        """.ReplaceLineEndings(" ");

    private static async Task HaveSidecarsAsync(CliProject project, string word)
    {
        foreach (var pod in s_servers)
            Assert.Contains(word, await project.KubectlAsync("exec", pod, "-c", "helper", "--", "cat", "/mnt/word"));
    }

    private static async Task UpAsync(CliProject project)
    {
        await using var run = project.Start("up", "--yes", "--skip-preview");
        (await run.EndAsync(3 * CliProject.Limit)).Succeeded();
    }
}
