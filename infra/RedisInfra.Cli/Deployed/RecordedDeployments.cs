using System.Text.Json.Nodes;
using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Errors;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Pods;
using RedisInfra.Model.Rollout;
using RedisInfra.Provider.Health;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Deployed;

/// <summary>Finds the deployments of a namespace without a stack, from their <see cref="DeclarationRecord"/>.</summary>
internal static class RecordedDeployments
{
    /// <exception cref="DiagnosticException">The namespace can't be read, or has no deployment.</exception>
    public static async Task<IReadOnlyList<DeployedComponent>> ReadAsync(
        IKubeClient client, PodLocation location, CancellationToken cancellationToken)
    {
        var where = $"namespace {location.Namespace}";
        IReadOnlyList<JsonObject> configMaps;
        try
        {
            // Somebody may select another context while the command runs, and that cluster may have the same names.
            location = location with { Identity = (await client.IdentityAsync(cancellationToken)).Uid };
            configMaps = await client.ListAsync("v1", "ConfigMap", CommonLabels.OwnSelector, cancellationToken);
        }
        catch (KubeException failure)
        {
            throw new UnreachableException(HealthErrors.ObjectsUnchecked.At(
                where, $"The records of its deployments couldn't be read: {failure.Message.TrimEnd('.')}.",
                remedy: "Check the context, and that you have the Role in docs/reference/platforms.md#permissions."));
        }

        // Each deployment has a mark, so a deployment whose record is lost isn't overlooked.
        var records = ByDeployment(configMaps, DeclarationRecord.Role);
        var marks = ByDeployment(configMaps, DeploymentMark.Role);
        var names = marks.Keys.Union(records.Keys).Order(StringComparer.Ordinal).ToList();
        if (names.Count == 0)
        {
            throw new DiagnosticException(CommandLineErrors.UnknownName.At(
                where, $"In the context {client.Context.Name}, this namespace has no deployment of RedisInfra.",
                remedy: "Correct the namespace or the context."));
        }

        return
        [
            .. from name in names
               let record = DeclarationRecord.From(records.GetValueOrDefault(name))
               let protection = marks.GetValueOrDefault(name)?.Metadata().Annotations.Find(ProtectedAnnotation.Key)
               select Read(name, record, location, isProtected: protection is not null),
        ];
    }

    private static Dictionary<string, JsonObject> ByDeployment(IEnumerable<JsonObject> configMaps, string role) =>
        configMaps.Where(found => found.Name().EndsWith($"-{role}", StringComparison.Ordinal))
            .ToDictionary(found => found.Name()[..^$"-{role}".Length]);

    private static DeployedComponent Read(string name, DeclarationRecord record, PodLocation location, bool isProtected)
    {
        var entries = record.Entries.Values.Select(json => Document.Read<RecordedResource>(json).Value).ToList();
        if (entries.Any(entry => entry?.IsReadable() is not true))
            return Unusable("is damaged, or is from a newer version of RedisInfra");
        var resources = entries.Select(entry => ToResource(entry!))
            .OrderBy(resource => resource.Urn, StringComparer.Ordinal).ToList();
        if (resources.Find(resource => resource.Type == DeployedComponent.PreflightType) is not { } preflight)
            return Unusable("is missing");

        // The component is the Preflight's parent.
        var type = preflight.Urn.Split("::")[0].Split('$').SkipLast(1).LastOrDefault() ?? "";
        var component = new StateResource(name, type, Parent: "", []) { IsProtected = isProtected };
        return DeployedComponent.FromRecord(component, resources, record.IsComplete);

        StateResource ToResource(RecordedResource entry)
        {
            // The record never chooses the cluster: a kubeconfig can name a program, which would run on this machine.
            entry.Inputs["kubernetes"] = new JsonObject
            {
                ["namespace"] = location.Namespace,
                ["context"] = location.Context,
                [StateResource.IdentityName] = location.Identity,
                ["deployment"] = name,
                ["caSecret"] = entry.CaSecret,
            };
            return new(entry.Path, entry.Type, Parent: name, entry.Inputs);
        }

        DeployedComponent Unusable(string flaw)
        {
            var error = SharedErrors.RecordUnusable.At(
                name, $"The deployment's record, the ConfigMap {name}-{DeclarationRecord.Role}, {flaw}.",
                remedy: "Use the version of RedisInfra that deployed it. If you do, work in the project's folder, "
                    + "where `redisinfra status --stack STACK` needs no record, and `up` writes it again. "
                    + $"`redisinfra connect {name} --namespace {location.Namespace}` needs no record either.");
            var located = ToResource(new("", DeployedComponent.PreflightType, [], CaSecret: null));
            return DeployedComponent.FromRecord(
                new(name, Type: "", Parent: "", []), [located with { FormatError = error }], isComplete: false);
        }
    }
}
