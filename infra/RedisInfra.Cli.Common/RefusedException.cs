using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Common;

/// <summary>A command that can't be carried out as it was given. The message says why and what to do.</summary>
internal sealed class RefusedException(string message, Exception? inner = null) : Exception(message, inner)
{
    public RefusedException(Diagnostic refusal) : this(refusal.ToString())
    {
    }
}
