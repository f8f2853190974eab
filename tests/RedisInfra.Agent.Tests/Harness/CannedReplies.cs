using System.Text;

namespace RedisInfra.Agent.Tests.Harness;

/// <summary>A connection that ignores what is sent, and has these replies.</summary>
internal sealed class CannedReplies(string replies) : MemoryStream(Encoding.ASCII.GetBytes(replies))
{
    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        ValueTask.CompletedTask;
}
