using System.Reflection;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Stacks;

namespace RedisInfra.Provider.Construction;

/// <summary>A component that programs in other languages can declare: a topology or a building block.</summary>
/// <param name="ArgsType">The type of its arguments.</param>
/// <param name="Check">Checks the arguments.</param>
internal sealed record Component(Type ArgsType, Func<string, ResourceArgs, Violations> Check)
{
    public static IReadOnlyList<Component> All { get; } =
    [
        .. StackTopology.All.Select(topology => new Component(topology.Args().GetType(), topology.Check)),
        Block<NfsVolumeArgs>(NfsVolume.Check),
        Block<RedisStatefulSetArgs>(RedisStatefulSetRules.Check),
        Block<TwemproxyDeploymentArgs>(TwemproxyDeploymentRules.Check),
    ];

    /// <summary>Each component has the name of its arguments, without "Args".</summary>
    public Type Type => ArgsType.Assembly.GetType(ArgsType.FullName![..^"Args".Length], throwOnError: true)!;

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
        (ComponentResource)Type.GetConstructors().Single()
            .Invoke(BindingFlags.DoNotWrapExceptions, null, [name, args, options], null);

    private static Component Block<TArgs>(Func<string, TArgs, Violations> check) where TArgs : ResourceArgs =>
        new(typeof(TArgs), (name, args) => check(name, (TArgs)args));
}
