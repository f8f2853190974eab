using Xunit.Abstractions;

namespace Kubernetes.Tests.Security;

/// <summary>
/// An application writes through StackExchange.Redis while every secret changes, again and again. After each change it
/// is deployed again, with the new password and the new certificate authority.
/// </summary>
public sealed class SecretChangesTests(ITestOutputHelper output)
{
    private const int Changes = 20;
    private const string Name = CliProject.Deployment;

    [LabTheory(Timeout = 30 * 60 * 1000)]
    [Trait("Category", "Soak")]
    [InlineData("cluster")]
    [InlineData("sentinel")]
    [InlineData("standalone")]
    [InlineData("twemproxy")]
    public async Task Up_TwentyChangesInARow_RefusesNoCommandAndRestartsNothing(string topology)
    {
        await using var project = await CliProject.CreateAsync();
        await ChangeAsync(project, topology, 0);
        var pods = await project.PodStartsAsync();
        var connection = topology == "twemproxy" ? $"{Name}/alpha" : Name;
        var first = (await project.OutputAsync("connectionStrings", connection))!;
        await using var application = await ClientApp.InsideAsync(project, connection);

        for (var number = 1; number <= Changes; number++)
        {
            await ChangeAsync(project, topology, number);
            var report = await application.ConnectAsync(connection);
            output.WriteLine($"{number}: {report}");
        }

        var end = await application.StopAsync();
        Assert.Empty(end.Lost!);
        Assert.Equal(0, end.Failed);
        Assert.Equal(pods, await project.PodStartsAsync());
        await application.IsRefusedAsync(first);
    }

    /// <summary>
    /// Five kinds of changes in turn: the password, the rules of a user, the certificate, its authority, and the
    /// passwords of RedisInfra's own users. Behind twemproxy there is only one user, so the certificate changes
    /// instead.
    /// </summary>
    private static async Task ChangeAsync(CliProject project, string topology, int number)
    {
        int Turn(int kind) => (number + 4 - kind) / 5;
        const string Cpu = "cpu: 20m, memory: 128Mi";
        var servers = topology == "twemproxy"
            ? $$"""
                pools: { alpha: { shards: 2, resources: { {{Cpu}} }, storage: { ephemeral: {} } } }
                proxy: { resources: { {{Cpu}} } }
                """
            : $$"""
                resources: { {{Cpu}} }
                storage: { ephemeral: {} }
                users: [ { name: reader, rules: "~key:{{Turn(1)}}:* +@read" } ]
                """;
        project.WriteDeployment(Name, $$"""
            topology: {{topology}}
            {{servers}}
            systemUsersRevision: "{{Turn(4)}}"
            password: the-password-number-{{Turn(0)}}
            tls: { names: [ name-{{Turn(1)}}-{{Turn(2)}}.example ], revision: "{{Turn(3)}}" }
            """);
        (await project.UpAsync()).Succeeded();
    }
}
