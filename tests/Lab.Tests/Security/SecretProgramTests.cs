using Lab.Tests.Rollout;
using Pulumi;
using Pulumi.Kubernetes.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using Pulumi.Kubernetes.Types.Inputs.Meta.V1;
using RedisInfra.Components;

namespace Lab.Tests.Security;

/// <summary>A program that declares both a Secret and the server that takes its password from it.</summary>
public sealed class SecretProgramTests : ProjectFixture
{
    /// <summary>The environment variable with the password. It makes Pulumi run this program.</summary>
    internal const string Variable = "TEST_PASSWORD";

    [LabFact]
    public async Task Up_SecretOfTheSameProgram_IsCreatedAndChanged_WithoutARestart()
    {
        const string First = "the-first-password", Second = "the-second-password";
        await TransformedProgram.UseInAsync(Project);
        Project.WriteDeployments("{}");
        Project.Environment[Variable] = First;
        (await Project.RunAsync("up", "--yes")).Succeeded();
        var starts = await Project.PodStartsAsync();

        Project.Environment[Variable] = Second;
        (await Project.RunAsync("up", "--yes")).Succeeded();

        Assert.Equal(Second, await Project.SecretAsync("cache-binding", "password"));
        foreach (var password in new[] { First, Second })
            Assert.Equal("OK", await Project.RedisAsync("cache-0", $"AUTH default {password}"));
        Assert.Equal(starts, await Project.PodStartsAsync());
    }

    internal static Task<int> RunProgramAsync(string password) => Deployment.RunAsync(() =>
    {
        var secret = new Secret("shop", new SecretArgs
        {
            Metadata = new ObjectMetaArgs { Name = "shop" },
            StringData = { ["redis"] = Output.CreateSecret(password) },
        });
        _ = new RedisStandalone("cache", new RedisStandaloneArgs
        {
            PasswordSecret = new() { Name = secret.Metadata.Apply(metadata => metadata.Name), Key = "redis" },
            Server =
            {
                Storage = new RedisStorage.Claims { Size = "100Mi" },
                Resources = new() { Cpu = "20m", Memory = "128Mi" },
            },
            Placement = { FaultTolerance = RedisFaultTolerance.None },
        });
    });
}
