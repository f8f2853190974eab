namespace RedisInfra.Provider.Shared;

/// <summary>
/// The input with which a check makes the engine update a resource although the declaration hasn't changed.
/// </summary>
/// <remarks>
/// The input stays in the state, so it is a counter and not a flag. A refresh compares the state with itself, and must
/// find no change. A check that finds work left by an interrupted update increments the counter, and so causes another
/// update.
/// </remarks>
internal static class ForcedUpdate
{
    public const string Name = "forcedUpdate";

    /// <summary>Returns the new inputs with a counter that differs from the counter in the old inputs.</summary>
    public static PropertyBag Request(PropertyBag newInputs, PropertyBag oldInputs)
    {
        var count = oldInputs.Read<int>(Name);
        return newInputs.SetItem(Name, new(count + 1));
    }

    /// <summary>
    /// The old inputs to compare with. If the new inputs have no counter, no update is forced, so the old counter is
    /// ignored.
    /// </summary>
    public static PropertyBag Baseline(PropertyBag oldInputs, PropertyBag newInputs) =>
        newInputs.ContainsKey(Name) ? oldInputs : oldInputs.Remove(Name);
}
