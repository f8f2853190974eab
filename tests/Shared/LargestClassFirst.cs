using System.Reflection;
using Xunit.Abstractions;

namespace RedisInfra.Tests;

/// <summary>Starts the classes with the most tests first, so that no long class runs alone at the end.</summary>
internal sealed class LargestClassFirst : ITestCollectionOrderer
{
    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderByDescending(CountTests).ThenBy(tests => tests.DisplayName, StringComparer.Ordinal);

    /// <summary>xUnit calls the collection of a class "Test collection for CLASS".</summary>
    private static int CountTests(ITestCollection collection)
    {
        var type = Assembly.GetExecutingAssembly().GetType(collection.DisplayName.Split(' ')[^1]);
        return type?.GetMethods().Count(method => method.IsDefined(typeof(FactAttribute))) ?? 0;
    }
}
