namespace Lab.Tests.Preflight;

/// <summary>Objects that a stack uses but doesn't own: a Secret with a password, and a namespace.</summary>
public sealed class SharedObjectsTests : ProjectFixture
{
    private string NewNamespace => $"{Project.Namespace}-new";

    [LabFact]
    public async Task Up_PasswordSecretAndNewNamespace_UsesBothAndDestroyLeavesThem()
    {
        var server = SmallDeployment.LinesOf("standalone");
        Project.WriteDeployments(
            ("alone", $"{server}\npasswordSecret: {{ name: shop, key: redis }}\nallowWeakPasswords: true"),
            ("apart", $"{server}\nnamespace: {NewNamespace}\ncreateNamespace: true"));
        (await Project.RunAsync("preview")).Failed("RI1141 ", "/shop", "has no key \"redis\"");

        foreach (var password in new[] { "old", "newer" })
        {
            await Project.KubectlAsync("delete", "secret", "shop", "--ignore-not-found");
            await Project.KubectlAsync("create", "secret", "generic", "shop", $"--from-literal=redis={password}");

            (await Project.UpAsync()).Succeeded().Says("RI2395 ", $" {password.Length} characters");

            Assert.Equal("OK", await Project.RedisAsync("alone-0", $"AUTH default {password}"));
        }

        (await Project.RunAsync("destroy", "--yes", "--skip-preview")).Succeeded();
        Assert.Equal("newer", await Project.SecretAsync("shop", "redis"));
        Assert.Contains("apart-data", await Lab.KubectlAsync("-n", NewNamespace, "get", "pvc", "-o", "name"));
    }

    protected override Task CleanUpAsync() => Lab.TryKubectlAsync("delete", "namespace", NewNamespace, "--wait=false");
}
