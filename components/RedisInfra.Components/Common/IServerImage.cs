using Pulumi;

namespace RedisInfra.Components;

/// <summary>The arguments that decide what Redis servers run.</summary>
internal interface IServerImage
{
    RedisEngine Engine { get; }
    Input<string> Image { get; }
}
