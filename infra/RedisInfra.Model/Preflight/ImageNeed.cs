namespace RedisInfra.Model.Preflight;

/// <summary>An image.</summary>
/// <param name="Argument">The component's argument with the image, for messages.</param>
/// <param name="Name">The name of the image.</param>
public sealed record ImageNeed(string Argument, string Name);
