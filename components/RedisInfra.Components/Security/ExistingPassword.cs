using Pulumi;
using RedisInfra.Model.Security;

namespace RedisInfra.Components;

/// <summary>A password that others manage in a Secret, as the last update has read it.</summary>
internal sealed class ExistingPassword(string name, SpecArgs<ExistingPasswordSpec> args, CustomResourceOptions options)
    : RedisInfraResource<ExistingPassword, SpecArgs<ExistingPasswordSpec>>(name, args, options)
{
    /// <summary>The value of the Secret.</summary>
    [Output("current"), Secret]
    public Output<string> Current { get; private set; } = null!;

    /// <summary>The earlier values that aren't withdrawn yet, with spaces between.</summary>
    [Output("earlier"), Secret]
    public Output<string> Earlier { get; private set; } = null!;

    /// <param name="scope">The component's scope.</param>
    /// <param name="role">The role of the password, which is part of the resource's name.</param>
    /// <param name="source">The argument PasswordSecret.</param>
    public static ExistingPassword Declare(ComponentScope scope, string role, RedisSecretKeyArgs source)
    {
        var hasSource = Output.Create(Inputs.HasSourceAsync(source.Name));
        var spec = Output.Tuple(source.Name.ToOutput(), source.Key.ToOutput(), hasSource).Apply(values =>
            new ExistingPasswordSpec(Secret: values.Item1, Key: values.Item2)
            {
                Revision = source.Revision ?? "",
                AllowsShort = scope.Args is RedisComponentArgs { AllowWeakPasswords: true },
                // twemproxy and ZooKeeper only know one password.
                KeepsEarlier = scope.Args is IRedisServer,
                MayBeCreated = values.Item3,
            });
        var args = new SpecArgs<ExistingPasswordSpec>(spec) { Kubernetes = scope.Kubernetes };
        return new(scope.ChildName($"{role}-password"), args, scope.Child());
    }
}
