namespace RedisInfra.Model.Network;

/// <summary>A port of a Service, and the port of the pod to which it leads.</summary>
public sealed record TcpPort(int Port, int TargetPort);
