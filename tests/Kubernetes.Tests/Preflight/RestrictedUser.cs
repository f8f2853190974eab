using System.Text.Json.Nodes;

namespace Kubernetes.Tests.Preflight;

/// <summary>A user of one namespace: a ServiceAccount with a Role, and its own kubeconfig.</summary>
internal sealed class RestrictedUser : IDisposable
{
    public const string Context = "restricted";

    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-rights-").FullName;
    private readonly LabNamespace _place;

    private RestrictedUser(LabNamespace place) => _place = place;

    public string Kubeconfig => Path.Combine(_folder, "kubeconfig");

    /// <param name="place">Where the user may do something.</param>
    /// <param name="rules">What: the rules of a Role, as a YAML list on any number of lines.</param>
    public static async Task<RestrictedUser> WithAsync(LabNamespace place, string rules)
    {
        var user = new RestrictedUser(place);
        await user.MayAsync(rules);
        var token = await user.TokenAsync();
        // The lab's own; its administrator goes out next.
        await File.WriteAllTextAsync(user.Kubeconfig, await Lab.KubectlAsync("config", "view", "--raw", "--minify"));
        var cluster = await Lab.KubectlAsync(
            "config", "view", "--minify", "-o", "jsonpath={.contexts[0].context.cluster}");
        foreach (var arguments in (string[][])
            [
                ["unset", "users"], ["set-credentials", "few", "--token", token],
                ["set-context", Context, "--cluster", cluster, "--user", "few"],
            ])
        {
            await user.ConfigureAsync(arguments);
        }

        return user;
    }

    /// <summary>Gives the user these rights instead.</summary>
    public Task MayAsync(string rules) => _place.ApplyAsync($$$"""
        apiVersion: v1
        kind: ServiceAccount
        metadata: {name: few}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: {name: few}
        rules: {{{rules.ReplaceLineEndings(" ")}}}
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: RoleBinding
        metadata: {name: few}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: few}
        subjects: [{kind: ServiceAccount, name: few, namespace: {{{_place.Name}}} }]
        """);

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>Not with kubectl create token, which Debian's kubectl doesn't know.</summary>
    private async Task<string> TokenAsync()
    {
        var request = Path.Combine(_folder, "token.json");
        await File.WriteAllTextAsync(
            request, """{"apiVersion":"authentication.k8s.io/v1","kind":"TokenRequest","spec":{}}""");
        var path = $"/api/v1/namespaces/{_place.Name}/serviceaccounts/few/token";
        var reply = await _place.KubectlAsync("create", "--raw", path, "-f", request);
        return (string)JsonNode.Parse(reply)!["status"]!["token"]!;
    }

    private async Task ConfigureAsync(string[] arguments)
    {
        var lines = new List<string>();
        var exit = await RedisInfra.Cli.Common.Child.RunAsync(
            "kubectl", ["--kubeconfig", Kubeconfig, "config", .. arguments], lines.Add, CancellationToken.None);
        Assert.True(exit == 0, string.Join('\n', lines));
    }
}
