namespace Kubernetes.Tests.Preflight;

/// <summary>A password that others manage, in a Secret of the namespace.</summary>
public sealed class PasswordSecretTests(LabNamespace place) : IClassFixture<LabNamespace>
{
    [LabFact]
    public async Task Up_SecretOfOthersChanges_ServerTakesThePasswordThatIsInIt()
    {
        using var stack = new StackFolder(Lab.Kubeconfig, Lab.Context, place.Name, ("alone", """
            topology: standalone, passwordSecret: { name: shop, key: redis }, storage: { ephemeral: {} },
            image: "lab/redis:7.0-debian12", resources: { cpu: 20m, memory: 64Mi }
            """.ReplaceLineEndings(" ")));
        var (lost, refusal) = await stack.RunAsync("up", "--yes");
        Assert.True(lost != 0, refusal);
        Assert.Contains("RI1141 redis-infra:redis.alone.passwordSecret: ", refusal);
        Assert.Contains("alone-auth", refusal);

        await IsTakenAsync(stack, "old");
        await IsTakenAsync(stack, "newer");

        var (exit, output) = await stack.RunAsync("destroy", "--yes");
        Assert.True(exit == 0, output);
        await place.KubectlAsync("get", "secret", "shop");
    }

    private async Task IsTakenAsync(StackFolder stack, string password)
    {
        await Lab.TryKubectlAsync("-n", place.Name, "delete", "secret", "shop");
        await place.KubectlAsync("create", "secret", "generic", "shop", $"--from-literal=redis={password}");

        var (exit, output) = await stack.RunAsync("up", "--yes");

        Assert.True(exit == 0, output);
        Assert.Contains("RI2395 redis-infra:redis.alone.passwordSecret: ", output);
        Assert.Contains($" {password.Length} characters", output);
        Assert.Equal("PONG", await place.KubectlAsync(
            "exec", "alone-0", "-c", "redis", "--", "redis-cli", "--no-auth-warning", "-a", password, "ping"));
    }
}
