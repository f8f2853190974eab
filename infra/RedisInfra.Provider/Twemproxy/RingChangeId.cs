using RedisInfra.Contract.Rollout;
using RedisInfra.Provider.Shared;

namespace RedisInfra.Provider.Twemproxy;

/// <summary>
/// Gives each change of a declared ring a new id. The id doesn't depend on the keys or on the progress of a move, so a
/// consent code stays valid under load and after an interruption.
/// </summary>
internal static class RingChangeId
{
    private const string Output = "lastChangeId";

    /// <summary>Puts the id into the outputs of a Drain, and returns it.</summary>
    /// <param name="ring">A text that describes the declared ring.</param>
    public static string Record<TInputs>(Change<TInputs> change, string ring, bool isSameRing) where TInputs : class
    {
        var last = change.OldOutputs.Read<string>(Output);
        var id = last is not null && isSameRing ? last : Consent.Next(last ?? change.Urn, [ring]);
        change.Outputs[Output] = new(id);
        return id;
    }
}
