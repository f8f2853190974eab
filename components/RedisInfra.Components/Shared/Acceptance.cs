using Pulumi;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components;

/// <summary>Refuses arguments of components, and warns about them.</summary>
internal static class Acceptance
{
    /// <summary>
    /// Throws if a rule is broken. Rules on plain values throw at once. Rules on inputs throw before any object is
    /// created in <paramref name="ns"/>. A null namespace means the namespace of the stack.
    /// </summary>
    /// <returns>The namespace. It becomes known when all inputs are accepted.</returns>
    public static Output<string> Accept(this ComponentResource component, Violations rules, Input<string>? ns)
    {
        var name = StackCluster.NamespaceOf(ns, rules);
        var plain = rules.ToList();
        var all = rules.AllAsync();
        // Inputs that are literals, such as "2GB", have been checked by now, so they can be reported together.
        if (plain.Count > 0)
            component.RefuseIfAny(all.IsCompletedSuccessfully ? rules : plain);
        return Refusal.ThrowOnce(WaitAsync()).Apply(_ => name);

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
