using System.Collections;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Components;

/// <summary>
/// Collects the rules that a component's arguments or a stack file break. Rules on inputs are checked when the value is
/// known. <see cref="ViolationKinds"/> has the ordinary rules.
/// </summary>
/// <param name="where">The component or the file in messages: <c>RedisCluster "cache"</c>.</param>
internal sealed class Violations(string where) : IEnumerable<Diagnostic>
{
    private readonly List<Diagnostic> _findings = [];
    private readonly List<Func<Task>> _waiting = [];

    /// <summary>
    /// Adds a finding. Write the names of other arguments and of choices in backticks, "`Workload` is `Single`",
    /// so that users of stack files see their own keys and words.
    /// </summary>
    /// <param name="descriptor">The kind of the finding.</param>
    /// <param name="argument">The path of the argument at fault; null for the component as a whole.</param>
    /// <param name="text">What is wrong, instead of the descriptor's text.</param>
    /// <param name="cause">The reason for the rule, instead of the descriptor's cause.</param>
    /// <param name="remedy">What to do, instead of the descriptor's remedy.</param>
    public void Add(
        DiagnosticDescriptor descriptor, string? argument, string? text = null, string? cause = null,
        string? remedy = null) =>
        _findings.Add(descriptor.At(where, text, cause, remedy) with { Argument = argument });

    /// <summary>Adds a finding of another collector, with the subject of this collector.</summary>
    public void Add(Diagnostic finding) => _findings.Add(finding with { Where = where });

    /// <summary>
    /// Checks an input when its value is known. Inputs that aren't set, or are unknown in a preview, aren't checked.
    /// </summary>
    public void Check<T>(Input<T>? input, Action<T> rule) => CheckSource(input, (value, _) => rule(value));

    /// <summary>
    /// Checks an input when its value is known, and also tells the rule whether another resource provides the value.
    /// </summary>
    public void CheckSource<T>(Input<T>? input, Action<T, bool> rule)
    {
        if (input is null)
            return;
        _waiting.Add(async () =>
        {
            var output = input.ToOutput();
            if (!await OutputUtilities.GetIsKnownAsync(output).ConfigureAwait(false))
                return;
            var sources = await OutputUtilities.GetDependenciesAsync(output).ConfigureAwait(false);
            if (await OutputUtilities.GetValueAsync(output).ConfigureAwait(false) is { } value)
                rule(value, !sources.IsEmpty);
        });
    }

    /// <summary>Waits for the inputs and checks them.</summary>
    /// <returns>All findings.</returns>
    public async Task<IReadOnlyList<Diagnostic>> AllAsync()
    {
        // A rule may add rules for the inputs inside of its value.
        for (var i = 0; i < _waiting.Count; i++)
            await _waiting[i]().ConfigureAwait(false);
        _waiting.Clear();
        return _findings;
    }

    /// <summary>The findings so far.</summary>
    public IEnumerator<Diagnostic> GetEnumerator() => _findings.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
