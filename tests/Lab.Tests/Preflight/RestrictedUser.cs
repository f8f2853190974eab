using System.Text.Json.Nodes;
using RedisInfra.Cli.Common;

namespace Lab.Tests.Preflight;

/// <summary>
/// A user of one namespace, with its own kubeconfig. Its ServiceAccount is in the namespace "default", where tests that
/// compare all objects of their namespace don't see it.
/// </summary>
internal sealed class RestrictedUser : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-rights-").FullName;
    private readonly string _name = $"user-{Guid.NewGuid():N}";

    public string Kubeconfig => Path.Combine(_folder, "kubeconfig");

    /// <param name="place">Where the user may do something.</param>
    /// <param name="rules">What: the rules of a Role, as a YAML list on any number of lines.</param>
    public static Task<RestrictedUser> WithAsync(LabNamespace place, string rules) => CreateAsync(place, $$"""
        apiVersion: rbac.authorization.k8s.io/v1
        kind: Role
        metadata: { name: redisinfra }
        rules: {{rules.ReplaceLineEndings(" ")}}
        """);

    /// <summary>A user with the published Role, and with the published ClusterRole if asked.</summary>
    public static async Task<RestrictedUser> WithPublishedRolesAsync(LabNamespace place, bool hasClusterRole)
    {
        var user = await CreateAsync(place, Published("role.yaml"));
        if (!hasClusterRole)
            return user;
        await Lab.ApplyAsync(Published("cluster-role.yaml").Replace("name: redisinfra", $"name: {user._name}"));
        await Lab.KubectlAsync("create", "clusterrolebinding", user._name, $"--clusterrole={user._name}", user.Subject);
        return user;
    }

    public async ValueTask DisposeAsync()
    {
        await Lab.TryKubectlAsync(
            "-n", "default", "delete", "serviceaccount,clusterrole,clusterrolebinding", _name, "--ignore-not-found");
        Directory.Delete(_folder, recursive: true);
    }

    private string Subject => $"--serviceaccount=default:{_name}";

    private static string Published(string file) =>
        File.ReadAllText(Path.Combine(Repository.Root, "examples/rbac", file));

    private static async Task<RestrictedUser> CreateAsync(LabNamespace place, string role)
    {
        var user = new RestrictedUser();
        await Lab.KubectlAsync("-n", "default", "create", "serviceaccount", user._name);
        await place.ApplyAsync(role);
        await place.KubectlAsync("create", "rolebinding", user._name, "--role=redisinfra", user.Subject);
        var config = JsonNode.Parse(await Lab.KubectlAsync("config", "view", "--raw", "--minify", "-o", "json"))!;
        config["users"]![0]!["user"] = new JsonObject { ["token"] = await user.TokenAsync() };
        await File.WriteAllTextAsync(user.Kubeconfig, config.ToJsonString());
        return user;
    }

    /// <summary>Not with kubectl create token, which Debian's kubectl doesn't know.</summary>
    private async Task<string> TokenAsync()
    {
        var request = Path.Combine(_folder, "token.json");
        await File.WriteAllTextAsync(request, """
            { "apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest", "spec": { "expirationSeconds": 86400 } }
            """);
        var path = $"/api/v1/namespaces/default/serviceaccounts/{_name}/token";
        var reply = await Lab.KubectlAsync("create", "--raw", path, "-f", request);
        return (string)JsonNode.Parse(reply)!["status"]!["token"]!;
    }
}
