using RedisInfra.Cli.Common;
using RedisInfra.Kubernetes;
using RedisInfra.Redis.Diagnostics;
using Spectre.Console;

namespace RedisInfra.Cli.Deploy;

/// <summary>Finds clusters and the lab on the machine that this process runs on.</summary>
internal sealed class LocalMachine(IAnsiConsole console) : ILocalMachine
{
    public bool HasKubeconfig => HasOwn(
        Environment.GetEnvironmentVariable("KUBECONFIG"),
        Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), LabKubeconfig);

    public bool CanUseLab => Repository.Clone is not null;

    public string LabKubeconfig => LabScripts.Kubeconfig;

    public Task<KubeContext?> FindCurrentContextAsync(CancellationToken cancellationToken) =>
        new KubeTarget().TryResolveAsync(cancellationToken);

    public async Task<KubeContext> ReachAsync(KubeTarget target, CancellationToken cancellationToken)
    {
        await using var client = await KubeClient.ConnectAsync(target, cancellationToken: cancellationToken);
        return client.Context;
    }

    public Task<bool> IsLabUpAsync(CancellationToken cancellationToken) => LabScripts.IsUpAsync(cancellationToken);

    public Task<Diagnostic?> FindLabObstacleAsync(CancellationToken cancellationToken) =>
        LabScripts.FindObstacleAsync(cancellationToken);

    public async Task<bool> StartLabAsync(Action<string> report, CancellationToken cancellationToken) =>
        await LabScripts.UpAsync(report, cancellationToken) == ExitCodes.Done;

    public void UseLab() => Environment.SetEnvironmentVariable("KUBECONFIG", LabScripts.Kubeconfig);

    internal static bool HasOwn(string? kubeconfigVariable, string home, string lab) =>
        string.IsNullOrWhiteSpace(kubeconfigVariable)
            ? File.Exists(Path.Combine(home, ".kube", "config"))
            : Path.GetFullPath(kubeconfigVariable) != Path.GetFullPath(lab);

    public Task<bool> AskAsync(string question, CancellationToken cancellationToken) =>
        Confirmation.AskAsync(console, question, defaultAnswer: true, cancellationToken);
}
