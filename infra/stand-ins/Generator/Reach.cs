namespace RedisInfra.StandIns.Generator;

/// <summary>
/// Finds the types that the chosen kinds need: their arguments, their outputs, and all types in these.
/// </summary>
internal static class Reach
{
    public static SortedSet<string> From(IReadOnlyDictionary<string, ApiType> types, IEnumerable<string> roots)
    {
        var reached = new SortedSet<string>(StringComparer.Ordinal);
        var open = new Stack<string>(roots);
        while (open.TryPop(out var name))
        {
            if (!types.TryGetValue(name, out var type))
                throw new InvalidOperationException($"{name} is in no member list");
            if (!reached.Add(name))
                continue;
            foreach (var mentioned in type.Members.Where(m => IsKnown(types, m))
                .SelectMany(m => Names.Mentioned(m.Type)))
            {
                open.Push(mentioned);
            }
        }

        return reached;
    }

    /// <summary>
    /// Whether the list has all types of a member. The list is a selection; members with other types are left out.
    /// </summary>
    public static bool IsKnown(IReadOnlyDictionary<string, ApiType> types, ApiMember member) =>
        member.Shape != MemberShape.Method && Names.Mentioned(member.Type).All(types.ContainsKey);
}
