using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Kubernetes.Tests.Access;

public sealed class KubeTargetTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-test-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task ResolveAsync_TwoFiles_MergesThemAsKubectlDoes()
    {
        var clusters = Write("clusters", """
            apiVersion: v1
            kind: Config
            clusters: [{name: k, cluster: {server: "https://k:6443"}}]
            users: [{name: u, user: {token: very-secret}}]
            """);
        var contexts = Write("contexts", """
            apiVersion: v1
            kind: Config
            current-context: two
            contexts:
            - {name: one, context: {cluster: k, user: u}}
            - {name: two, context: {cluster: k, user: u, namespace: shop}}
            """);
        var target = new KubeTarget($"{clusters}{Path.PathSeparator}{contexts}");
        var two = await target.ResolveAsync(default);
        Assert.Equal(("two", "shop", "https://k:6443"), (two.Name, two.Namespace, two.Server));
        var one = await (target with { Context = "one" }).ResolveAsync(default);
        Assert.Equal(("one", "default"), (one.Name, one.Namespace));
        Assert.Equal("mine", (await (target with { Namespace = "mine" }).ResolveAsync(default)).Namespace);
    }

    [Fact]
    public async Task ResolveAsync_NoCurrentContext_ListsThoseThatExist()
    {
        var path = Write("config", """
            apiVersion: v1
            kind: Config
            contexts: [{name: prod, context: {cluster: k}}, {name: staging, context: {cluster: k}}]
            """);
        var refused = await Assert.ThrowsAsync<UnreachableException>(() => new KubeTarget(path).ResolveAsync(default));
        Assert.Matches($"^RI4003 kubeconfig {path}: .*prod, staging", refused.Message);
        refused = await Assert.ThrowsAsync<UnreachableException>(
            () => new KubeTarget(path, "stagign").ResolveAsync(default));
        Assert.Contains("Did you mean \"staging\"?", refused.Message);
        refused = await Assert.ThrowsAsync<UnreachableException>(
            () => new KubeTarget(path, "prod").ResolveAsync(default));
        Assert.Matches("^RI4002 context \"prod\": .* no server .*\"k\"", refused.Message);
    }

    [Fact]
    public async Task ResolveAsync_Variable_MissingFilesArePassedOverAndTheFirstDecides()
    {
        var first = Write("first", "users: [{name: u, user: {token: one}}]");
        var second = Write("second", """
            clusters: [{name: k, cluster: {server: "https://k", certificate-authority: ca.crt}}]
            users: [{name: u, user: {token: two, client-key: k.pem}}]
            contexts: [{name: c, context: {cluster: k, user: u}}]
            current-context: c
            """);
        var before = Environment.GetEnvironmentVariable("KUBECONFIG");
        Environment.SetEnvironmentVariable(
            "KUBECONFIG", string.Join(Path.PathSeparator, Path.Combine(_folder, "none"), first, second));
        try
        {
            var found = await KubeconfigEntry.FindAsync(new KubeTarget(), default);
            Assert.Equal("""{"token":"one"}""", found.User.ToJsonString());
            Assert.Equal(Path.Combine(_folder, "ca.crt"), (string?)found.Cluster["certificate-authority"]);
        }
        finally
        {
            Environment.SetEnvironmentVariable("KUBECONFIG", before);
        }
    }

    [Theory]
    [InlineData("a: [")]
    [InlineData("just text")]
    public async Task ResolveAsync_NoKubeconfig_SaysSo(string text)
    {
        var missing = Path.Combine(_folder, "none");
        var refused = await Assert.ThrowsAsync<UnreachableException>(
            () => new KubeTarget(missing).ResolveAsync(default));
        Assert.StartsWith($"RI4002 kubeconfig {missing}: ", refused.Message);
        var broken = Write("broken", text);
        refused = await Assert.ThrowsAsync<UnreachableException>(() => new KubeTarget(broken).ResolveAsync(default));
        Assert.Matches($"^RI4002 kubeconfig {broken}: .* can't be read: ", refused.Message);
        refused = await Assert.ThrowsAsync<UnreachableException>(
            () => new KubeTarget("token: secret\n" + text).ResolveAsync(default));
        Assert.DoesNotContain("secret", refused.Message);
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(_folder, name);
        File.WriteAllText(path, text);
        return path;
    }
}
