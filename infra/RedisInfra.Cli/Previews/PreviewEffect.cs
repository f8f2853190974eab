using RedisInfra.Model.Rollout;

namespace RedisInfra.Cli.Previews;

/// <summary>An effect that a change has on data or pods.</summary>
/// <param name="Deployment">The name of the affected component.</param>
/// <param name="Text">What happens. Lines after the first are details.</param>
internal sealed record PreviewEffect(EffectKind Kind, string Deployment, string Text)
{
    /// <summary>Whether a whole deployment or pool is removed, or its namespace.</summary>
    public bool RemovesServers { get; init; }

    public override string ToString() => $"{Effect.WordOf(Kind)}: {Deployment}: {Text.Replace("\n", "\n      ")}";
}
