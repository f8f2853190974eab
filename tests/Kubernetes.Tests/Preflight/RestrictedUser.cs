using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Kubernetes.Tests.Preflight;

/// <summary>A user of one namespace: a ServiceAccount with a Role, and its own kubeconfig.</summary>
internal sealed class RestrictedUser : IDisposable
{
    public const string Context = Lab.Context;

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
        var config = JsonNode.Parse(await Lab.KubectlAsync("config", "view", "--raw", "--minify", "-o", "json"))!;
        config["users"]![0]!["user"] = new JsonObject { ["token"] = await user.TokenAsync() };
        await File.WriteAllTextAsync(user.Kubeconfig, config.ToJsonString());
        return user;
    }

    /// <summary>Deploys a new stack as a user who gets the permissions that a refusal lists, and no more.</summary>
    public static async Task DeployWithListedPermissionsAsync(CliProject project, LabNamespace place)
    {
        // Without a preview, an update reads the identity of the cluster before it checks any permission.
        const string ReadIdentity = "{ apiGroups: [''], resources: [serviceaccounts], verbs: [get] }";
        using var user = await WithAsync(place, $"[{ReadIdentity}]");
        project.Environment["KUBECONFIG"] = user.Kubeconfig;
        var refusal = (await project.RunAsync("up", "--yes", "--skip-preview", "--continue-on-error")).Failed("RI4007");
        var listed = Regex.Matches(refusal.Output, " may not (.*) in namespace ")
            .SelectMany(match => match.Groups[1].Value.Split("; "));
        await user.MayAsync($"[{ReadIdentity}, {string.Join(", ", listed.Distinct().SelectMany(RulesFor))}]");

        (await project.UpAsync()).Succeeded();
        project.Environment["KUBECONFIG"] = Lab.Kubeconfig;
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

    /// <param name="permissions">Such as "get, list services, statefulsets.apps".</param>
    private static IEnumerable<string> RulesFor(string permissions)
    {
        var lists = permissions.Replace(", ", ",").Split(' ');
        var verbs = lists[0];
        return lists[1].Split(',').Select(resource => resource.Split('.', 2)).Select(
            name => $"{{ apiGroups: ['{name.ElementAtOrDefault(1)}'], resources: [{name[0]}], verbs: [{verbs}] }}");
    }
}
