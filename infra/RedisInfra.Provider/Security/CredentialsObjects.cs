using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Shared;
using Args = RedisInfra.Components.Credentials.Args;

namespace RedisInfra.Provider.Security;

/// <summary>The Secret that the inputs of Credentials declare.</summary>
internal static class CredentialsObjects
{
    extension(SpecInputs<CredentialsSpec> inputs)
    {
        /// <summary>The address of the Secret.</summary>
        public KubeObjectRef Secret =>
            new("v1", "Secret", inputs.Kubernetes.Namespace, inputs.Require<string>(nameof(Args.Name)));

        /// <summary>The name of the Secret in messages.</summary>
        public string Where => $"Secret \"{inputs.Secret.Namespace}/{inputs.Secret.Name}\"";

        /// <summary>The declared content.</summary>
        public CredentialFiles Content =>
            new(Sorted(inputs, nameof(Args.Users)), Sorted(inputs, nameof(Args.Files)));

        /// <summary>The Secret with this content.</summary>
        public JsonObject With(CredentialFiles content)
        {
            var secret = inputs.Secret.With(JsonSerializer.SerializeToNode(inputs.Spec.Labels)!, "data", content.Data);
            secret["type"] = "Opaque";
            return secret;
        }
    }

    private static ImmutableSortedDictionary<string, string> Sorted(SpecInputs<CredentialsSpec> inputs, string name) =>
        (inputs.Find<Dictionary<string, string>>(name) ?? []).ToImmutableSortedDictionary(StringComparer.Ordinal);
}
