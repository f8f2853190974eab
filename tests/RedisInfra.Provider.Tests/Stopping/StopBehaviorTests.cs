using System.Runtime.CompilerServices;
using Pulumi;
using RedisInfra.Components;
using RedisInfra.Provider.Shared;
using RedisInfra.Provider.Stopping;

namespace RedisInfra.Provider.Tests.Stopping;

/// <summary>A step that one of the two lists lacks would wait for the servers of a stopped deployment.</summary>
public sealed class StopBehaviorTests
{
    private static readonly Type[] s_steps =
        [.. typeof(Drain).Assembly.GetTypes().Where(type => type.BaseType?.Name == typeof(RedisInfraResource<,>).Name)];

    [Fact]
    public void For_AStepThatTakesTopologyArgs_HasABehavior()
    {
        var steps = s_steps.Where(step => step.BaseType!.GenericTypeArguments.Contains(typeof(TopologyArgs))).ToList();

        Assert.NotEmpty(steps);
        Assert.All(steps, step => Assert.True(HasBehavior(step), $"Name {step.Name} in StopBehavior."));
    }

    [Fact]
    public void For_TheStepsWithABehavior_AreThoseThatStoppedChildrenMarks() =>
        Assert.Equal(s_steps.Where(HasBehavior), s_steps.Where(IsMarked));

    private static bool HasBehavior(Type step) =>
        StopBehavior.For(ObjectSchema.Find($"redisinfra:index:{step.Name}")!) is not null;

    /// <summary>The constructor of a resource needs a running program, and only its type matters here.</summary>
    private static bool IsMarked(Type step)
    {
        var resource = (Pulumi.Resource)RuntimeHelpers.GetUninitializedObject(step);
        var args = new SpecArgs<string>("");
        StoppedChildren.Transform(new ResourceTransformationArgs(resource, args, new CustomResourceOptions()));
        return args.Stopped is not null;
    }
}
