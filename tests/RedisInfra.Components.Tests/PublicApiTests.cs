using System.Reflection;

namespace RedisInfra.Components.Tests;

public sealed class PublicApiTests
{
    private const BindingFlags AllMembers =
        BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Type[] s_types = typeof(RedisCluster).Assembly.GetExportedTypes();

    /// <summary>The package hides the other assemblies from the compiler, so nobody could use such a member.</summary>
    [Fact]
    public void Signatures_OfVisibleMembers_NameNoTypeOfOurOtherAssemblies()
    {
        var members = s_types.SelectMany(type => type.GetMembers(AllMembers)).Where(IsVisible);
        var bases = s_types.SelectMany(type => type.GetInterfaces().Append(type.BaseType));

        Assert.All(members.Concat(bases), member => Assert.DoesNotMatch(@"RedisInfra\.(?!Components)", $"{member}"));
    }

    [Fact]
    public void AbstractArguments_Always_HaveNoVisibleConstructor()
    {
        var arguments = s_types.Where(type => type.IsAbstract && type.IsSubclassOf(typeof(Pulumi.ResourceArgs)));

        Assert.DoesNotContain(arguments.SelectMany(type => type.GetConstructors(AllMembers)), IsVisible);
    }

    /// <summary>No name collides with a type of Pulumi.Kubernetes: docs/how-to/csharp.md.</summary>
    [Fact]
    public void Types_Always_BeginWithRedisOrWithTheirComponent() => Assert.All(
        s_types.Where(type => !type.IsNested),
        type => Assert.Matches("^(Redis|Twemproxy|Zookeeper|NfsVolume)", type.Name));

    [Fact]
    public void Arguments_NumbersDurationsAndChoices_ArePlain() => Assert.Empty(
        from argument in Arguments
        where argument.PropertyType.Namespace == nameof(Pulumi)
        where argument.PropertyType.GenericTypeArguments is [{ IsValueType: true }]
        select argument.Name);

    /// <summary>The strings that docs/how-to/csharp.md names as plain.</summary>
    [Fact]
    public void Arguments_Strings_AreInputsUnlessTheyDecideWhatIsDeclared()
    {
        var plain = Arguments
            .Where(argument => argument.PropertyType == typeof(string) || argument.PropertyType == typeof(List<string>))
            .Select(argument => argument.Name);

        Assert.Equal(
            [
                "AllowDataLoss", "Args", "Backup", "Files", "HashTag", "KeyFingerprint", "MasterName", "Name",
                "NextRevision", "Revision", "Schedule", "ServiceAliases", "SystemUsersRevision", "TestSchedule",
            ],
            plain.Distinct().Order(StringComparer.Ordinal));
    }

    /// <summary>The equality of a record would compare the references of its inputs.</summary>
    [Fact]
    public void Records_Always_HaveNoInputs() => Assert.Empty(
        from argument in Arguments
        where argument.PropertyType.Namespace == nameof(Pulumi)
        where argument.DeclaringType!.GetMethod("<Clone>$") is not null
        select argument.Name);

    private static IEnumerable<PropertyInfo> Arguments =>
        s_types.SelectMany(type => type.GetProperties()).Where(property => property.SetMethod is { IsPublic: true });

    private static bool IsVisible(MemberInfo member) =>
        member is FieldInfo { IsPublic: true } or MethodBase { IsPublic: true } or MethodBase { IsFamily: true };
}
