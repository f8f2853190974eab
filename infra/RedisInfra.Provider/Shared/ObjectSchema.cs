using System.Collections.Concurrent;
using System.Reflection;
using Pulumi;
using Pulumi.Experimental.Provider;
using RedisInfra.Components;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// The properties of a resource, as its class among the components declares them. They are read
/// when they are first needed, so that the provider starts without that work.
/// </summary>
internal sealed class ObjectSchema
{
    private static readonly ConcurrentDictionary<Type, ObjectSchema> s_known = new();

    private readonly Type _type;

    private ObjectSchema(Type type) => _type = type;

    /// <summary>The type of a resource.</summary>
    public string Token => $"redisinfra:index:{_type.Name}";

    /// <summary>The class that declares the inputs.</summary>
    public Type ArgsType => _type.BaseType!.GenericTypeArguments is [_, var args] ? args : _type;

    public IEnumerable<string> Inputs => Members.Select(member => member.Name);

    /// <inheritdoc cref="SecretAttribute"/>
    public IEnumerable<string> Secrets => With<SecretAttribute>();

    /// <summary>The input whose change replaces the resource; null for none.</summary>
    public string? Identity => With<IdentityAttribute>().SingleOrDefault();

    /// <summary>The outputs that a resource has in addition to its inputs.</summary>
    public IReadOnlyList<string> Outputs => field ??=
    [
        .. _type.GetProperties(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
            .Select(property => property.GetCustomAttribute<OutputAttribute>()?.Name).OfType<string>().Except(Inputs),
    ];

    /// <summary>
    /// Read by reflection, because the official SDK doesn't expose the name and the required flag of an [Input].
    /// </summary>
    private (string Name, bool IsRequired, MemberInfo Member)[] Members => field ??= [.. ReadMembers()];

    /// <typeparam name="T">A <see cref="RedisInfraResource{TSelf,TArgs}"/>, or arguments.</typeparam>
    public static ObjectSchema For<T>() => For(typeof(T));

    /// <summary>The schema of a type of resource; null if this version has no such resource.</summary>
    public static ObjectSchema? Find(string token)
    {
        var type = typeof(RedisCluster).Assembly.GetType($"{typeof(RedisCluster).Namespace}.{token.Split(':')[^1]}");
        return type is not null && type.IsSubclassOf(typeof(CustomResource)) ? For(type) : null;
    }

    /// <inheritdoc cref="FindMismatches"/>
    public IEnumerable<CheckFailure> Check(PropertyBag bag) =>
        FindMismatches(bag).Select(mismatch => new CheckFailure("", $"{mismatch}"));

    /// <summary>Finds inputs that don't exist, and required inputs that are missing.</summary>
    public IEnumerable<Diagnostic> FindMismatches(PropertyBag bag)
    {
        // The engine adds properties of its own to inputs, such as __defaults.
        var foreign = bag.Keys.Except(Inputs).Where(name => !name.StartsWith("__", StringComparison.Ordinal));
        foreach (var name in foreign.Where(name => !bag[name].IsNull).Order(StringComparer.Ordinal))
            yield return InputValues.Finding(name, "There is no input with this name.");
        foreach (var member in Members.Where(member => member.IsRequired && bag.Find(member.Name) is null))
            yield return InputValues.Finding(member.Name, "The value is missing.");
    }

    private static ObjectSchema For(Type type) => s_known.GetOrAdd(type, type => new(type));

    private IEnumerable<(string Name, bool IsRequired, MemberInfo Member)> ReadMembers()
    {
        var members = ArgsType.GetMembers(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance);
        foreach (var member in members)
        {
            foreach (var input in member.CustomAttributes.Where(data => data.AttributeType == typeof(InputAttribute)))
            {
                var arguments = input.ConstructorArguments;
                yield return ((string)arguments[0].Value!, (bool)arguments[1].Value!, member);
            }
        }
    }

    private IEnumerable<string> With<TAttribute>() =>
        Members.Where(member => member.Member.IsDefined(typeof(TAttribute))).Select(member => member.Name);
}
