using Pulumi.Hosting;
using Pulumi.Serialization;

namespace Pulumi;

/// <summary>The facts about the current run that a program may read.</summary>
public sealed class DeploymentInstance
{
    internal DeploymentInstance(Deployment deployment) => Internal = deployment;

    public string OrganizationName => Internal.Context.Organization;
    public string ProjectName => Internal.Context.Project;
    public string StackName => Internal.Context.Stack;
    public string RootDirectory => Internal.Context.RootDirectory;

    /// <summary>Whether this is a preview.</summary>
    public bool IsDryRun => Internal.Context.IsDryRun;

    internal Deployment Internal { get; }

    /// <summary>Calls a function. The stand-in only knows the engine's function that reads a resource.</summary>
    public Output<T> Invoke<T>(string token, InvokeArgs args, InvokeOptions? options = null)
    {
        if (token != IMonitor.GetResource || options is not null)
            throw new NotSupportedException($"The stand-in SDK can't call {token}.");
        var urn = (string)args.GetInputs().Single(input => input.Name == "urn").Value!;
        return new(ReadAsync());

        async Task<OutputData> ReadAsync()
        {
            var result = await Internal.Context.Monitor.GetResourceAsync(urn).ConfigureAwait(false);
            var (value, isKnown, isSecret) = OutputReader.Read(
                new(result), typeof(T), token, message => throw new FormatException(message));
            return new([], value, isKnown, isSecret);
        }
    }
}
