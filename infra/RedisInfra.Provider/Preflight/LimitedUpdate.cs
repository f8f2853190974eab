using Pulumi.Experimental.Provider;
using RedisInfra.Model.Errors;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Preflight;

/// <summary>
/// Each resource relies on the steps before it, so none may change in a run that <c>--target</c> starts in the middle.
/// The Preflight is the first step of every deployment. A repair with unchanged inputs goes ahead.
/// </summary>
internal static class LimitedUpdate
{
    private static readonly string s_preflight = ObjectSchema.For<Components.Preflight>().Token;

    /// <summary>The refusal to give an existing resource these checked inputs; null if it may have them.</summary>
    public static Diagnostic? Check(CheckRequest request, PropertyBag inputs, DeclaredResources declared)
    {
        if (KubernetesSettings.In(inputs) is not { Deployment: { } deployment } settings)
            return null;
        var hasPreflight = declared.Find(s_preflight, settings).Any();
        if (hasPreflight || PropertyValues.Changes(request.OldInputs, inputs) is [] or [ForcedUpdate.Name])
            return null;

        return RolloutErrors.NotReleased.At(
            deployment, $"{request.Name} would change, but this run leaves out the checks of the deployment.",
            cause: "An option that limits the update has skipped the steps that must come first.",
            remedy: "Run up without that option. To update only one deployment, give the URN of its component to "
                + "`pulumi up --target URN --target-dependents`. `redisinfra up` has the same options.");
    }
}
