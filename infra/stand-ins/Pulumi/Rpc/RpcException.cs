namespace Pulumi.Rpc;

/// <summary>The status codes of gRPC that are used here.</summary>
internal enum RpcStatus
{
    Ok = 0,
    Cancelled = 1,
    Unknown = 2,
    Unimplemented = 12,
    Internal = 13,
    Unavailable = 14,
}

/// <summary>A call that has failed.</summary>
internal sealed class RpcException(RpcStatus status, string message, ErrorDetail? detail = null) : Exception(message)
{
    public RpcStatus Status { get; } = status;

    public ErrorDetail? Detail { get; } = detail;
}
