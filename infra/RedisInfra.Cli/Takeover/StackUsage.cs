using System.Text.Json.Nodes;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Previews;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Health.Declared;
using RedisInfra.Model.Shared;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Releases;

namespace RedisInfra.Cli.Takeover;

/// <summary>What a stack needs of the objects in the namespace of an old installation.</summary>
/// <param name="Entry">The deployment in the stack file; null if a program declares the deployment.</param>
/// <param name="Needed">The objects that the stack may still use after the password has moved.</param>
/// <param name="Password">The password that moves from an old Secret into the stack file; null if none does.</param>
internal sealed record StackUsage(StackEntry? Entry, IReadOnlyList<ObjectName> Needed, string? Password)
{
    public static async Task<StackUsage> ReadAsync(
        Stack stack, DeployedComponent deployment, DeployedTakeover takeover, TakeoverRecord record, KubeClient client,
        CancellationToken cancellationToken)
    {
        var name = deployment.ResourceName;
        var entry = StackEntry.Find(stack, name);
        var state = StateResource.AllIn(await stack.ReadAsync(mayCreate: false, [], cancellationToken));
        // The state has the Secret of passwordSecret until the next update, so the stack file decides about it.
        var resources = state.Where(resource => entry is null || resource.Name != $"{name}-auth-password")
            .ToList();
        var @namespace = takeover.Request.Namespace;
        var inState = ObjectsIn(resources, @namespace).Concat(PasswordSecretsIn(resources, @namespace));
        var oldSecrets = record.Workloads.SelectMany(workload => workload.Secrets).ToList();
        // A program can read a Secret in ways that the state doesn't show.
        if (entry is null)
            return new(null, [.. inState, .. oldSecrets.Select(Secret)], null);

        List<ObjectName> needed = [.. inState, .. entry.OtherSecrets().Select(Secret)];
        if (entry.PasswordSecret is not { } source || takeover.Location.Namespace != takeover.Request.Namespace)
            return new(entry, needed, null);

        var password = oldSecrets.Contains(source.Name)
            ? await FindMovablePasswordAsync(client, deployment.Name, source, cancellationToken)
            : null;
        if (password is null)
            needed.Add(Secret(source.Name));
        return new(entry, needed, password);
    }

    /// <summary>Hides the password.</summary>
    public override string ToString() => nameof(StackUsage);

    /// <summary>
    /// The password that the servers have. Null if the stack has to go on following the old Secret, because that has
    /// a newer password, or an owner that may rotate the password.
    /// </summary>
    private static async Task<string?> FindMovablePasswordAsync(
        KubeClient client, string name, (string Name, string Key) source, CancellationToken cancellationToken)
    {
        var own = await client.GetAsync("v1", Kinds.Secret, null, $"{name}-auth", cancellationToken);
        var password = own.SecretText("password");
        if (await client.GetAsync("v1", Kinds.Secret, null, source.Name, cancellationToken) is not { } old)
            return password;
        var hasOwner = old.Metadata().OwnerReferences is [_, ..];
        return !hasOwner && old.SecretText(source.Key) == password ? password : null;
    }

    private static IEnumerable<ObjectName> ObjectsIn(IEnumerable<StateResource> resources, string @namespace) =>
        from resource in resources
        where resource.Type.StartsWith("kubernetes:", StringComparison.Ordinal)
        let metadata = resource.Outputs["metadata"] as JsonObject
        where $"{metadata?["namespace"]}" == @namespace
        select new ObjectName(resource.Type.Split(':')[^1], $"{metadata?["name"]}");

    private static IEnumerable<ObjectName> PasswordSecretsIn(IEnumerable<StateResource> resources, string @namespace) =>
        from resource in resources
        where resource.Type == $"{PlannedStep.OwnTypePrefix}ExistingPassword"
        where PlannedStep.Text(resource.Inputs, "kubernetes", "namespace") == @namespace
        select Secret($"{PlannedStep.Text(resource.Inputs, SpecJson.InputName, "secret")}");

    private static ObjectName Secret(string name) => new(Kinds.Secret, name);
}
