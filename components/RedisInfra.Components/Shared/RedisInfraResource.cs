using System.Reflection;
using System.Text.Json;
using Pulumi;

namespace RedisInfra.Components;

/// <summary>
/// A resource that the provider <c>pulumi-resource-redisinfra</c> implements. This is its only declaration: the
/// provider takes the type from the name of the class, and inputs and outputs from the attributes.
/// </summary>
internal abstract class RedisInfraResource<TSelf, TArgs>(string name, TArgs args, CustomResourceOptions? options)
    : CustomResource($"redisinfra:index:{typeof(TSelf).Name}", name, args, WithDefaults(options))
    where TArgs : ResourceArgs
{
    private static CustomResourceOptions WithDefaults(CustomResourceOptions? options) => CustomResourceOptions.Merge(
        new CustomResourceOptions
        {
            // Pulumi can't read these from the package of an inline or a precompiled program.
            Version = PackageRelease.Version,
            PluginDownloadURL = PackageRelease.DownloadUrl,
            AdditionalSecretOutputs =
            [
                .. typeof(TArgs).GetProperties().Concat(typeof(TSelf).GetProperties())
                    .Where(property => property.IsDefined(typeof(SecretAttribute)))
                    .Select(property => JsonNamingPolicy.CamelCase.ConvertName(property.Name)),
            ],
        },
        options ?? new CustomResourceOptions());
}

/// <summary>An input or output that is stored as a secret, also if it wasn't given as one.</summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class SecretAttribute : Attribute;

/// <summary>
/// Marks the input whose change replaces the resource, just as a change of the resource's namespace does.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class IdentityAttribute : Attribute;
