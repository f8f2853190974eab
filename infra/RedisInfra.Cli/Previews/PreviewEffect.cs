using RedisInfra.Model.Rollout;

namespace RedisInfra.Cli.Previews;

/// <summary>An effect that a change has on data or pods.</summary>
/// <param name="Deployment">The name of the affected component.</param>
internal sealed record PreviewEffect(EffectKind Kind, string Deployment, string Text)
{
    public override string ToString() => $"{Effect.WordOf(Kind)}: {Deployment}: {Text}";
}
