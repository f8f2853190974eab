namespace RedisInfra.Model.Preflight;

/// <summary>A declared node port.</summary>
/// <param name="Argument">The component's argument with the port, for messages.</param>
/// <param name="Service">The Service, which may have the port already.</param>
public sealed record NodePortNeed(string Argument, int Port, string Service);
