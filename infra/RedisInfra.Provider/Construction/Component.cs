using System.Reflection;
using Pulumi;
using RedisInfra.Stacks;

namespace RedisInfra.Provider.Construction;

/// <summary>A component that programs in other languages can declare: one for each topology of a stack file.</summary>
/// <param name="Topology">Creates and checks its arguments.</param>
/// <param name="Constructor">Takes the name, the arguments and the options.</param>
internal sealed record Component(Topology Topology, ConstructorInfo Constructor)
{
    public static IReadOnlyList<Component> All { get; } = [.. Topology.All.SelectMany(FindFor)];

    public Type Type => Constructor.DeclaringType!;

    public string Token => $"redisinfra:index:{Type.Name}";

    public IEnumerable<(string Name, PropertyInfo Property)> Outputs
    {
        get
        {
            foreach (var property in Type.GetProperties())
            {
                var name = property.GetCustomAttribute<OutputAttribute>()?.Name;
                if (name is not (null or "urn"))
                    yield return (name, property);
            }
        }
    }

    public ComponentResource Declare(string name, ResourceArgs args, ComponentResourceOptions options) =>
        (ComponentResource)Constructor.Invoke(BindingFlags.DoNotWrapExceptions, null, [name, args, options], null);

    /// <summary>The component of a topology is the type whose constructor takes the topology's arguments.</summary>
    private static IEnumerable<Component> FindFor(Topology topology)
    {
        var args = topology.Args().GetType();
        foreach (var type in args.Assembly.GetExportedTypes())
        {
            if (type.GetConstructor([typeof(string), args, typeof(ComponentResourceOptions)]) is { } constructor)
                yield return new Component(topology, constructor);
        }
    }
}
