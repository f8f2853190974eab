namespace RedisInfra.Model.Rollout;

/// <summary>One term of a label selector.</summary>
/// <param name="Operator">"In", "NotIn", "Exists" or "DoesNotExist".</param>
public sealed record LabelRequirement(string Key, string Operator, IReadOnlyList<string> Values)
{
    public bool IsMetBy(IReadOnlyDictionary<string, string> labels)
    {
        var exists = labels.TryGetValue(Key, out var value);
        var isListed = exists && Values.Contains(value);
        return Operator switch
        {
            "In" => isListed,
            "NotIn" => !isListed,
            "Exists" => exists,
            _ => !exists,
        };
    }
}
