using System.Collections;
using Pulumi;
using Pulumi.Utilities;
using RedisInfra.Model.Diagnostics;

namespace RedisInfra.Components;

/// <summary>
/// The rules that a component's arguments break. Rules on inputs are checked when the value is known.
/// </summary>
/// <param name="where">The component in messages: <c>RedisCluster "cache"</c>.</param>
/// <param name="severity">The severity of all findings.</param>
internal sealed class Violations(string where, Severity severity = Severity.Error) : IEnumerable<Diagnostic>
{
    private readonly List<Diagnostic> _found = [];
    private readonly List<Func<Task>> _waiting = [];

    /// <summary>
    /// Adds the finding "<paramref name="what"/>, but <paramref name="why"/>. <paramref name="fix"/>."
    /// </summary>
    public void Add(string code, string what, string why, string fix) =>
        _found.Add(new Diagnostic(code, where, what, why, fix, severity));

    /// <summary>
    /// Checks an input when its value is known. Inputs that aren't set, or are unknown in a preview, aren't checked.
    /// </summary>
    public void Check<T>(Input<T>? input, Action<T> rule) => CheckSource(input, (value, _) => rule(value));

    /// <summary>Does the same for a rule that also needs to know whether a resource provides the value.</summary>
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
        return _found;
    }

    /// <summary>The findings so far.</summary>
    public IEnumerator<Diagnostic> GetEnumerator() => _found.GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
