using System.Reflection;
using Xunit.Sdk;

namespace RedisInfra.Components.Tests.Harness;

/// <summary>Runs a theory once for each topology.</summary>
internal sealed class TopologiesAttribute : DataAttribute
{
    public string? Except { get; set; }

    public override IEnumerable<object[]> GetData(MethodInfo testMethod) =>
        from topology in Stacks.StackTopology.All
        where topology.Word != Except
        select new object[] { topology.Word };
}
