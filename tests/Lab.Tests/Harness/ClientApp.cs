using System.Diagnostics;
using System.Text.Json;
using RedisInfra.Client;

namespace Lab.Tests.Harness;

/// <summary>
/// An application that writes through StackExchange.Redis or ioredis all the time, as a process where clients are.
/// </summary>
internal sealed class ClientApp : IAsyncDisposable
{
    private const string Keys = "50";

    /// <summary>With this many writes, each of the eight writers comes back to all its keys.</summary>
    private const int ManyWrites = 500;

    /// <summary>The names that pods resolve, and only they. $1 is the namespace.</summary>
    private const string InsideScript = """
        printf 'nameserver 10.96.0.10\nsearch %s.svc.cluster.local svc.cluster.local cluster.local\n' "$1" > "$2"
        mount --bind "$2" /etc/resolv.conf
        shift 2
        exec "$@"
        """;

    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(2);
    private readonly string _folder = Directory.CreateTempSubdirectory("redisinfra-app-").FullName;
    private readonly CliProject _project;
    private readonly Process _process;
    private string _name = "";

    private ClientApp(CliProject project, bool isOutside, TimeSpan pause = default, string[]? application = null)
    {
        _project = project;
        application ??= ["dotnet", Path.Combine(AppContext.BaseDirectory, "Client.dll"), Keys, $"{pause}"];
        var command = isOutside
            ? ["nsenter", "--net=/run/netns/k8s-outside", .. application]
            : Inside(project, _folder, application);
        _process = Process.Start(new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        })!;
    }

    private string CaFile => Path.Combine(_folder, "ca.crt");

    /// <summary>Wraps a command so that it resolves names like a pod. It writes a file into the folder.</summary>
    public static string[] Inside(CliProject project, string folder, string[] command) =>
    [
        "unshare", "--mount", "sh", "-euc", InsideScript, "sh", project.Namespace, Path.Combine(folder, "resolv.conf"),
        .. command,
    ];

    /// <summary>Outside of the Kubernetes cluster: it only reaches node ports and load balancers.</summary>
    public static Task<ClientApp> OutsideAsync(CliProject project, string name, TimeSpan pause = default) =>
        StartAsync(new ClientApp(project, isOutside: true, pause), name);

    /// <summary>With the names and addresses that a pod of the deployment's namespace has.</summary>
    public static Task<ClientApp> InsideAsync(CliProject project, string name, TimeSpan pause = default) =>
        StartAsync(new ClientApp(project, isOutside: false, pause), name);

    /// <summary>The same with ioredis, without TLS. It installs Node.js and the package.</summary>
    public static async Task<ClientApp> IoredisAsync(CliProject project, string name)
    {
        var folder = await ClientLibraries.NodeAsync(CancellationToken.None);
        string[] command =
            ["env", $"NODE_PATH={folder}/node_modules", "node", $"{AppContext.BaseDirectory}/ioredis/app.js", Keys];
        return await StartAsync(new ClientApp(project, isOutside: false, application: command), name);
    }

    /// <summary>Uses what the stack's outputs say now, as an application does after it was deployed again.</summary>
    /// <param name="name">The key of the connection string, or one of servers that aren't in the stack.</param>
    /// <param name="certificate">The own certificate and its key as PEM; null for none.</param>
    public async Task<Report> ConnectAsync(string name, string? certificate = null)
    {
        _name = name.Split(',')[0];
        if (name.Contains(':'))
            return await AskAsync($"connect {name}");
        var command = $"connect {await _project.OutputAsync("connectionStrings", name)}";
        var authority = await _project.OutputAsync("caCertificates", name)
            ?? await _project.OutputAsync("caCertificates", name.Split('/')[0]);
        if (authority is not null)
        {
            await File.WriteAllTextAsync(CaFile, authority);
            command += $" {CaFile}";
        }

        if (certificate is not null)
        {
            var file = Path.Combine(_folder, "own.pem");
            await File.WriteAllTextAsync(file, certificate);
            command += $" {file}";
        }

        return await AskAsync(command);
    }

    /// <summary>Tries a connection string that must not work, although the application still trusts the CA.</summary>
    public async Task IsRefusedAsync(string connectionString)
    {
        var command = File.Exists(CaFile) ? $"connect {connectionString} {CaFile}" : $"connect {connectionString}";
        Assert.NotNull((await SendAsync(command)).Problem);
    }

    public Task<Report> ReportAsync() => AskAsync("report");

    /// <summary>Waits until many more writes are acknowledged.</summary>
    public async Task GoesOnAsync()
    {
        var report = await ReportAsync();
        var writes = report.Writes;
        await Poll.UntilAsync(
            async () => (report = await ReportAsync()).Writes > writes + ManyWrites, Poll.Healing,
            () => $"more writes to {_name} than {report}");
    }

    /// <summary>Stops writing, and reads all keys back.</summary>
    public Task<Report> StopAsync() => AskAsync("stop");

    public async ValueTask DisposeAsync()
    {
        _process.Kill(entireProcessTree: true);
        await _process.WaitForExitAsync();
        _process.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private static async Task<ClientApp> StartAsync(ClientApp app, string name)
    {
        try
        {
            await app.ConnectAsync(name);
            return app;
        }
        catch
        {
            await app.DisposeAsync();
            throw;
        }
    }

    private async Task<Report> AskAsync(string command)
    {
        var report = await SendAsync(command);
        Assert.True(report.Problem is null, $"{_name}: {report.Problem}");
        return report;
    }

    private async Task<Report> SendAsync(string command)
    {
        using var deadline = new CancellationTokenSource(s_limit);
        await _process.StandardInput.WriteLineAsync(command.AsMemory(), deadline.Token);
        var line = await _process.StandardOutput.ReadLineAsync(deadline.Token);
        return JsonSerializer.Deserialize<Report>(line ?? throw new InvalidOperationException("it has ended"))!;
    }
}
