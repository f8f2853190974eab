using k8s.Models;
using RedisInfra.Admin.Servers;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Pods;
using RedisInfra.Kubernetes.Readiness;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Pods;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.ClusterNodes;
using RedisInfra.Redis.Resp;
using RedisInfra.Redis.Waiting;

namespace RedisInfra.Cli.Connect;

/// <summary>
/// Opens connections to the pods of a deployment through the API server. Passwords and certificates come from the
/// Secrets that these pods mount.
/// </summary>
internal sealed class DeploymentPods(
    KubeClient client, string @namespace, ConnectTarget target, int port, IMemberConnector connector, Login? admin,
    Login? user)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(15);

    public ConnectTarget Target => target;

    /// <exception cref="RedisInfra.Redis.Diagnostics.DiagnosticException">The target or an option is wrong.</exception>
    public static async Task<DeploymentPods> FindAsync(
        KubeClient client, string @namespace, ConnectTarget target, CancellationToken cancellationToken)
    {
        var (pods, port) = await ListAsync(client, @namespace, target, cancellationToken);
        var files = await PodAgent.FilesAsync(client, pods[0], cancellationToken);
        var tunnels = new PodConnector(client, @namespace);
        if (ConnectTarget.KindOf(pods[0]) == ConnectTarget.Twemproxy)
        {
            // A tunnel ends at 127.0.0.1, where a proxy has no TLS.
            var shared = files["password"].Split('\n')[0] is { Length: > 0 } first ? new Login(null, first) : null;
            return new(client, @namespace, target, port, tunnels, null, shared);
        }

        var connector = tunnels.WithMountedTls(files);
        var admin = new Login(PodLayout.AdminUser, files[PodLayout.Credential].TrimEnd('\n'));
        if (target.User is not { } user)
            return new(client, @namespace, target, port, connector, admin, admin);
        var password = user == "default"
            ? (await ReadAsync($"{target.Name}-auth"))?.GetValueOrDefault("password", "")
            : (await ReadAsync($"{target.Name}-users"))?.GetValueOrDefault(user);
        if (password is null)
        {
            throw target.InvalidOption(
                $"No Secret of the deployment has a password for --user {user}.", "Name one of its users.");
        }

        return new(client, @namespace, target, port, connector, admin, new(user, password));

        async Task<Dictionary<string, string>?> ReadAsync(string secret) =>
            (await client.GetAsync("v1", "Secret", @namespace, secret, cancellationToken))?.SecretTexts()
            .ToDictionary();
    }

    /// <summary>Asks the pods for their roles now. A proxy that is ready counts as a master.</summary>
    public Task<IReadOnlyList<PodRole>> RolesAsync(CancellationToken cancellationToken) =>
        RolesAsync(PodDiagnosis.IsServing, cancellationToken);

    /// <summary>The server that a script blocks, if it is the only choice. Such a server isn't ready.</summary>
    public async Task<string?> FindBusyAsync(CancellationToken cancellationToken)
    {
        return PodRole.OnlyBusy(await RolesAsync(MayAnswer, cancellationToken));

        static bool MayAnswer(V1Pod pod) =>
            PodDiagnosis.IsRunning(pod, pod.ServerContainer()) && !PodDiagnosis.HasLostNode(pod);
    }

    /// <summary>Connects to a pod, and logs in as the user.</summary>
    public Task<Connection> OpenAsync(string pod, CancellationToken cancellationToken) =>
        WithTimeoutAsync(pod, cancellationToken => OpenAsync(pod, user, cancellationToken), cancellationToken);

    private async Task<IReadOnlyList<PodRole>> RolesAsync(
        Func<V1Pod, bool> isAsked, CancellationToken cancellationToken)
    {
        var (pods, _) = await ListAsync(client, @namespace, target, cancellationToken);
        return await Task.WhenAll(pods.Select(async pod =>
        {
            if (!isAsked(pod))
                return new PodRole(pod.Name(), "not ready");
            if (admin is null)
                return new PodRole(pod.Name(), PodRole.Proxy);
            return await QueryRoleAsync(pod.Name(), cancellationToken);
        }));
    }

    private static async Task<(List<V1Pod> Pods, int Port)> ListAsync(
        KubeClient client, string @namespace, ConnectTarget target, CancellationToken cancellationToken)
    {
        var pods = await client.ListAsync<V1Pod>(@namespace, CommonLabels.OwnSelector, cancellationToken);
        return target.Among(@namespace, pods);
    }

    private static async Task<T> WithTimeoutAsync<T>(
        string pod, Func<CancellationToken, Task<T>> action, CancellationToken cancellationToken)
    {
        using var deadline = new AnswerLimit(s_timeout, TimeProvider.System, cancellationToken);
        try
        {
            return await action(deadline.Token);
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            throw new IOException($"{pod} gave no answer within {s_timeout.TotalSeconds} s");
        }
    }

    private async Task<PodRole> QueryRoleAsync(string pod, CancellationToken cancellationToken)
    {
        try
        {
            return await WithTimeoutAsync(pod, ReadAsync, cancellationToken);
        }
        catch (Exception failure) when (failure.IsUnreachable())
        {
            return new(pod, failure.Message);
        }

        async Task<PodRole> ReadAsync(CancellationToken cancellationToken)
        {
            await using var connection = await OpenAsync(pod, admin, cancellationToken);
            var role = await connection.SendAsync(RespCommand.Create("ROLE"), cancellationToken);
            var nodes = await connection.SendAsync(RespCommand.Create("CLUSTER", "NODES"), cancellationToken);
            return new(
                pod, role.IsError ? role.Text : role.Items[0].Text,
                nodes.IsError ? null : ClusterNodesText.Parse(nodes.Text).Single(node => node.IsMyself));
        }
    }

    private async Task<Connection> OpenAsync(string pod, Login? login, CancellationToken cancellationToken)
    {
        var stream = await connector.ConnectAsync(new Member(pod, 0, 0, pod, port), cancellationToken);
        var connection = new Connection(pod, stream, isProxy: admin is null);
        try
        {
            var reply = login is null ? RespValue.Null : await connection.SendAsync(login.Command, cancellationToken);
            if (reply.IsError)
                throw new IOException($"{pod} refuses the user {login}: {reply.Text}");
            return connection;
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }
}
