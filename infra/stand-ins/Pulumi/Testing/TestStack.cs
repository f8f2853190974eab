namespace Pulumi.Testing;

/// <summary>The root for a test that creates resources without a stack class.</summary>
internal sealed class TestStack : Stack
{
}
