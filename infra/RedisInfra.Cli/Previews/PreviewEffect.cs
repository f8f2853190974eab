using RedisInfra.Model.Rollout;

namespace RedisInfra.Cli.Previews;

/// <summary>An effect that a change has on data or pods.</summary>
/// <param name="Kind">Its kind.</param>
/// <param name="Deployment">The name of the component that has it.</param>
/// <param name="Text">What happens.</param>
internal sealed record PreviewEffect(EffectKind Kind, string Deployment, string Text);
