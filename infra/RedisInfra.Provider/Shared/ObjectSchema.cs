using System.Collections.Concurrent;
using System.Reflection;
using Pulumi;
using RedisInfra.Components;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// The properties of a resource or of an object in its inputs, as its class among the components declares them. They
/// are read when they are first needed, so that the provider starts without that work.
/// </summary>
internal sealed class ObjectSchema
{
    private static readonly ConcurrentDictionary<Type, ObjectSchema> s_known = new();

    private readonly Type _type;

    private ObjectSchema(Type type) => _type = type;

    /// <summary>The type of a resource.</summary>
    public string Token => $"redisinfra:index:{_type.Name}";

    public IEnumerable<string> Inputs => Members.Select(member => member.Name);

    /// <summary>The inputs that must be given.</summary>
    public IEnumerable<string> Required => Members.Where(member => member.IsRequired).Select(member => member.Name);

    /// <inheritdoc cref="SecretAttribute"/>
    public IEnumerable<string> Secrets => With<SecretAttribute>();

    /// <summary>The input whose change replaces the resource; null for none.</summary>
    public string? Identity => With<IdentityAttribute>().SingleOrDefault();

    /// <summary>The outputs of a resource beside its inputs.</summary>
    public IReadOnlyList<string> Outputs => field ??=
    [
        .. _type.GetProperties(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
            .Select(property => property.GetCustomAttribute<OutputAttribute>()?.Name).OfType<string>().Except(Inputs),
    ];

    /// <summary>The official SDK doesn't make the values of an [Input] public.</summary>
    private (string Name, bool IsRequired, MemberInfo Member)[] Members => field ??=
    [
        .. from member in (_type.BaseType!.GenericTypeArguments is [_, var args] ? args : _type)
            .GetMembers(BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance)
        from input in member.CustomAttributes
        where input.AttributeType == typeof(InputAttribute)
        select ((string)input.ConstructorArguments[0].Value!, (bool)input.ConstructorArguments[1].Value!, member),
    ];

    /// <typeparam name="T">A <see cref="RedisInfraResource{TSelf,TArgs}"/>, or arguments.</typeparam>
    public static ObjectSchema Of<T>() => Of(typeof(T));

    /// <summary>The schema of an input that is an object, or a list of objects.</summary>
    public ObjectSchema Inner(string name) =>
        Of(((PropertyInfo)Members.Single(member => member.Name == name).Member).PropertyType.GenericTypeArguments[0]);

    private static ObjectSchema Of(Type type) => s_known.GetOrAdd(type, type => new(type));

    private IEnumerable<string> With<TAttribute>() =>
        Members.Where(member => member.Member.IsDefined(typeof(TAttribute))).Select(member => member.Name);
}
