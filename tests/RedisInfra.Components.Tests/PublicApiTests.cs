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

    private static bool IsVisible(MemberInfo member) =>
        member is FieldInfo { IsPublic: true } or MethodBase { IsPublic: true } or MethodBase { IsFamily: true };
}
