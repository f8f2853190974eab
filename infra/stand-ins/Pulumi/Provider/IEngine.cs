namespace Pulumi.Experimental;

/// <summary>The functions of the engine that a provider may call.</summary>
public interface IEngine
{
    Task LogAsync(LogRequest message);

    Task RequirePulumiVersionAsync(string pulumiVersionRange);
}
