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
}
