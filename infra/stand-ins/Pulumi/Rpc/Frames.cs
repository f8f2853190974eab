using System.Buffers.Binary;
using Google.Protobuf;

namespace Pulumi.Rpc;

/// <summary>The body of a unary gRPC call or answer: a byte for "not compressed", the length, one message.</summary>
internal static class Frames
{
    public const string ContentType = "application/grpc";
    private const int Prefix = 5;

    public static byte[] Write(IMessage message)
    {
        var frame = new byte[Prefix + message.CalculateSize()];
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(1), frame.Length - Prefix);
        message.WriteTo(frame.AsSpan(Prefix));
        return frame;
    }

    public static T Read<T>(byte[] frame) where T : IMessage, new()
    {
        var message = new T();
        message.MergeFrom(frame.AsSpan(Prefix, BinaryPrimitives.ReadInt32BigEndian(frame.AsSpan(1))));
        return message;
    }
}
