using Xunit.Abstractions;

namespace Kubernetes.Tests.Takeover;

/// <summary>Deployments of one stack take each other over, as in docs/how-to/change-topology.md.</summary>
public abstract class OwnDeploymentLab(ITestOutputHelper output) : TakeoverLab(output)
{
    protected const string Password = "the-password-of-the-clients";
    protected const int KeyCount = 50_000;

    private protected ManyKeys Keys => new(Project, new() { Login = new(null, Password) });

    protected Task<(long Keys, long Sum, int Libraries)> DigestAsync(string deployment) =>
        Keys.DigestAsync(CliProject.MemberLabels(deployment));

    /// <summary>Writes the stack file. All deployments have the same password.</summary>
    protected void Write(params (string Name, string Lines)[] deployments) => Project.WriteDeployments(
        deployments.Select(deployment => (deployment.Name, $"{deployment.Lines}\npassword: {Password}")));
}
