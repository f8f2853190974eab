namespace RedisInfra.Model.Takeover.Releases;

/// <summary>An entry of <c>dependencies</c> in Chart.yaml.</summary>
/// <param name="Name">Its alias, or else the name of its chart.</param>
/// <param name="Condition">The paths of the values that enable it, separated by commas; "" for none.</param>
public sealed record ChartDependency(string Name, string Condition)
{
    /// <summary>Helm follows the first of these values that is set.</summary>
    internal string[] Values =>
        Condition.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
