using System.Reflection;
using Pulumi;
using RedisInfra.Stacks;

namespace RedisInfra.Provider.Construction;

/// <summary>A component that programs in other languages can declare: one for each topology of a stack file.</summary>
/// <param name="Topology">Creates and checks its arguments.</param>
/// <param name="Constructor">Takes the name, the arguments and the options.</param>
internal sealed record Component(Topology Topology, ConstructorInfo Constructor)
{
    public static IReadOnlyList<Component> All { get; } =
    [
        .. from topology in Topology.All
        let args = topology.Args().GetType()
        from type in args.Assembly.GetExportedTypes()
        let constructor = type.GetConstructor([typeof(string), args, typeof(ComponentResourceOptions)])
        where constructor is not null
        select new Component(topology, constructor),
    ];

    public Type Type => Constructor.DeclaringType!;

    public string Token => $"redisinfra:index:{Type.Name}";

    public IEnumerable<(string Name, PropertyInfo Property)> Outputs =>
        from property in Type.GetProperties()
        let name = property.GetCustomAttribute<OutputAttribute>()?.Name
        where name is not (null or "urn")
        select (name, property);

    public ComponentResource Declare(string name, ResourceArgs args, ComponentResourceOptions options) =>
        (ComponentResource)Constructor.Invoke(BindingFlags.DoNotWrapExceptions, null, [name, args, options], null);
}
