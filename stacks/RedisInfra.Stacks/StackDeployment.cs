using Pulumi;

namespace RedisInfra.Stacks;

/// <summary>An entry of <c>redis-infra:redis</c>.</summary>
/// <param name="Name">The key of the entry, which is the name of the deployment.</param>
/// <param name="Topology">The topology, which decides which component is declared.</param>
/// <param name="Args">The component's arguments.</param>
/// <param name="PasswordSecret">
/// The name and key of an existing Secret with the password; null if the deployment names no such Secret.
/// </param>
/// <param name="Namespace">The namespace of that Secret; null means "default".</param>
internal sealed record StackDeployment(
    string Name, Topology Topology, ResourceArgs Args, (string Name, string Key)? PasswordSecret, string? Namespace)
{
    /// <summary>The option Protect of the component.</summary>
    public bool? Protect { get; init; }

    /// <summary>Returns an argument that all components have.</summary>
    public static object? Get(ResourceArgs args, string argument) =>
        args.GetType().GetProperty(argument)!.GetValue(args);

    /// <summary>Sets an argument that all components have.</summary>
    public static void Set(ResourceArgs args, string argument, object value) =>
        args.GetType().GetProperty(argument)!.SetValue(args, value);

    /// <summary>Declares the component; returns its endpoints.</summary>
    public IEnumerable<StackEndpoint> Declare()
    {
        if (Passwords.Find(this) is { } password)
            Set(Args, "Password", password);
        return Topology.Declare(Name, Args, new ComponentResourceOptions { Protect = Protect });
    }
}
