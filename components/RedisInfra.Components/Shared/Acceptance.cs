using Pulumi;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components;

/// <summary>Refuses arguments of components, and warns about them.</summary>
internal static class Acceptance
{
    /// <summary>Does the same as <see cref="AcceptArguments"/>, and also checks the options of a deployment.</summary>
    public static ComponentTarget Accept(
        this ComponentResource component, Violations rules, RedisInfraArgs args, ComponentResourceOptions? options)
    {
        if (options?.RetainOnDelete is true)
        {
            rules.Add(
                ArgumentErrors.UnsupportedSetting, argument: null,
                "The component has the option RetainOnDelete.",
                cause: "Its resources would inherit the option, so removed shards would keep running.",
                remedy: "Remove the option. Use Protect to prevent a deletion, and the retention policy Retain to "
                    + "keep the PVCs after a deletion. See docs/how-to/environments.md#protect-the-data.");
        }

        if (options?.DeletedWith is not null && NeedsFinalBackup(args))
        {
            rules.Add(
                ArgumentErrors.UnsupportedSetting, argument: null,
                "The component has the option DeletedWith, and needs a backup before it is deleted.",
                cause: "Pulumi would delete it without calling RedisInfra, so the final backup would be skipped.",
                remedy: "Remove the option, or set Backups.BeforeChanges to false.");
        }

        return component.AcceptArguments(rules, args, options);
    }

    /// <summary>
    /// Throws if a rule is broken. Rules on plain values throw at once. Rules on inputs throw before any object is
    /// created, because the namespace of the result only becomes known when all inputs are accepted.
    /// </summary>
    public static ComponentTarget AcceptArguments(
        this ComponentResource component, Violations rules, RedisInfraArgs args, ComponentResourceOptions? options)
    {
        var access = StackCluster.AccessOf(component, options, rules);
        var name = StackCluster.NamespaceOf(args.Namespace, rules);
        var plain = rules.ToList();
        var all = rules.AllAsync();
        // Inputs that are literals, such as "2GB", have been checked by now, so they can be reported together.
        if (plain.Count > 0)
            component.RefuseIfAny(all.IsCompletedSuccessfully ? rules : plain);
        return new ComponentTarget(component, Output.Create(WaitAsync()).Apply(_ => name), access);

        async Task<bool> WaitAsync()
        {
            component.RefuseIfAny(await all.ConfigureAwait(false));
            return true;
        }
    }

    /// <summary>Shows warnings. Warnings about inputs are shown when the values of the inputs are known.</summary>
    public static void Warn(this ComponentResource component, Violations warnings)
    {
        var plain = warnings.ToList();
        Show(plain);
        // The program waits for the task of every output.
        _ = Output.Create(WaitAsync());

        async Task<bool> WaitAsync()
        {
            Show((await warnings.AllAsync().ConfigureAwait(false)).Skip(plain.Count));
            return true;
        }

        void Show(IEnumerable<Diagnostic> diagnostics)
        {
            foreach (var warning in diagnostics)
                Log.Warn(warning.ToString(), component);
        }
    }

    private static bool NeedsFinalBackup(RedisInfraArgs args) =>
        args is RedisTopologyArgs { Backups.BeforeChanges: true } redis
        && redis.Servers.Any(server => server.Args.LosesDataWhenDeleted);

    /// <summary>
    /// Pulumi shows a ResourceException as an error of the component, without a stack trace. All other exceptions
    /// except RunException are shown with their stack trace.
    /// </summary>
    private static void RefuseIfAny(this ComponentResource component, IEnumerable<Diagnostic> diagnostics)
    {
        if (diagnostics.Any())
            throw new ResourceException(string.Join('\n', diagnostics), component, hideStack: true);
    }
}
