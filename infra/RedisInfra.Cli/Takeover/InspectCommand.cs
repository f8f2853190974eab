using System.CommandLine;
using RedisInfra.Admin.Takeover;
using RedisInfra.Admin.Twemproxy.Files;
using RedisInfra.Cli.Cluster.Arguments;
using RedisInfra.Cli.Cluster.Commands;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Takeover;
using RedisInfra.Model.Takeover;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;
using Spectre.Console;

namespace RedisInfra.Cli.Takeover;

/// <summary><c>redisinfra inspect</c>: docs/how-to/take-over.md. It changes nothing.</summary>
internal sealed class InspectCommand(IAnsiConsole console, Func<string, string?> variable)
{
    private readonly Option<string?> _service = StringOption("A Service of the servers or Sentinels.", "--service");
    private readonly AddressList _nodes = new("--nodes", "Addresses of servers or Sentinels.");
    private readonly Option<string?> _file = StringOption("A nutcracker.yml with the servers.", "--nutcracker-file");
    private readonly Option<string?> _pool = StringOption("The pool in that file, if it has several.", "--pool");
    private readonly Option<string?> _master =
        StringOption("The master, if Sentinels monitor several.", "--master-name");
    private readonly Option<string?> _namespace =
        StringOption("The namespace of their pods, if any.", "--namespace", "-n");
    private readonly Option<string?> _context = StringOption("The context of the kubeconfig.", "--context");
    private readonly Option<string?> _name = StringOption("The name of the new deployment. Default: store.", "--name");
    private readonly Option<bool> _csharp = new("--csharp") { Description = "Print C# instead of a stack file." };
    private readonly AccessOptions _access = new(variable);

    public Command Create()
    {
        var command = new Command("inspect", "Read an existing Redis, and print the deployment that takes it over.")
        {
            _service, _nodes.Option, _file, _pool, _master, _namespace, _context, _name, _csharp,
        };
        _access.AddTo(command);
        command.SetAction((parsed, cancellationToken) => CommandRun.RunAsync(
            console, parsed, isJson: false, timeout: null,
            (_, cancellationToken) => RunAsync(parsed, cancellationToken), cancellationToken));
        return command;
    }

    private static Option<string?> StringOption(string description, string name, params string[] aliases) =>
        new(name, aliases) { Description = description };

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var (request, access) = Read(parsed);
        var location = new PodLocation(request.Namespace, parsed.GetValue(_context), null);
        await using var client = request.Namespace == "" ? null : await location.ConnectAsync(cancellationToken);
        try
        {
            if (client is not null)
            {
                var directory = await client.DirectoryAsync(request.Namespace, cancellationToken);
                access = access with { Directory = directory, Pods = new PodConnector(client, request.Namespace) };
            }

            var proposal = await ProposeAsync(request, access, client, cancellationToken);
            var name = parsed.GetValue(_name) ?? "store";
            await parsed.InvocationConfiguration.Output.WriteAsync(
                parsed.GetValue(_csharp) ? proposal.CSharp(name) : proposal.StackFile(name));
            return ExitCodes.Done;
        }
        catch (KubeException failure)
        {
            throw new IOException(failure.Message, failure);
        }
    }

    /// <summary>
    /// Reads the existing Redis, and proposes a deployment. If no password was given, tries the passwords in the
    /// Secrets that the pods use.
    /// </summary>
    private static async Task<Proposal> ProposeAsync(
        TakeoverRequest request, ServerAccess access, KubeClient? client, CancellationToken cancellationToken)
    {
        var seeds = ServerSeeds.From(request, access.Directory);
        var source = await InstallationReader.ReadAsync(access, seeds, cancellationToken);
        (string, string)? secret = null;
        var names = access.Login is null
            ? access.Directory.SecretsOf(seeds.Locations.Select(seed => seed.Location))
            : [];
        foreach (var name in names.TakeWhile(_ => source.Problems().Any()))
        {
            var candidate = await client!.GetAsync("v1", "Secret", request.Namespace, name, cancellationToken);
            foreach (var (key, text) in (candidate?.SecretTexts() ?? []).Where(entry => !entry.Value.Contains('\n')))
            {
                var tried = access with { Login = new(null, text) };
                var read = await InstallationReader.ReadAsync(tried, seeds, cancellationToken);
                if (secret is null && !read.Problems().Any())
                {
                    access = tried;
                    source = read;
                    secret = (name, key);
                }
            }
        }

        if (source.Problems().ToList() is [_, ..] problems)
        {
            throw new DiagnosticException(TakeoverPlanner.Unhealthy(request, problems) with
            {
                Remedy = "Name the servers or their Sentinels, not a proxy. Give a password in REDISINFRA_PASSWORD, "
                    + "and --tls if they use TLS.",
            });
        }

        var sentinel = source.Servers.FirstOrDefault(server => server.Watches is not null);
        var survey = await SourceSurveyor.ReadAsync(access, source, TimeProvider.System, cancellationToken);
        var needsNoPassword = await access.IsOpenAsync(source.Masters[0].Location, cancellationToken);
        return new(request, source, survey)
        {
            Services = [.. access.Directory.ServicesOf(source)],
            Pool = await ProposePoolAsync(request, cancellationToken),
            Secret = secret,
            PasswordLength = needsNoPassword ? 0 : access.Login!.Password.Length,
            HasOpenSentinels = sentinel is not null && await access.IsOpenAsync(sentinel.Location, cancellationToken),
        };
    }

    private static async Task<PoolProposal?> ProposePoolAsync(
        TakeoverRequest request, CancellationToken cancellationToken)
    {
        if (request.NutcrackerFile is not { } file)
            return null;
        var text = await File.ReadAllTextAsync(file, cancellationToken);
        return new(NutcrackerSettings.Read(text, file, request.Pool));
    }

    private (TakeoverRequest, ServerAccess) Read(ParseResult parsed)
    {
        var findings = new Findings();
        var login = _access.Read(parsed, findings);
        var request = new TakeoverRequest(parsed.GetValue(_namespace) ?? "")
        {
            Service = parsed.GetValue(_service),
            Nodes = _nodes.Texts(parsed),
            NutcrackerFile = parsed.GetValue(_file),
            Pool = parsed.GetValue(_pool),
            MasterName = parsed.GetValue(_master),
            User = login.User,
            Tls = login.Tls is not null,
            Target = new() { Name = "inspect" },
        };
        bool[] sources = [request.Service is not null, request.Nodes.Count > 0, request.NutcrackerFile is not null];
        var count = sources.Count(isSet => isSet);
        if (count != 1)
        {
            findings.Mismatch(
                "--service, --nodes, --nutcracker-file", $"{count} of these options are set.", "Set exactly one.");
        }

        if (request is { Service: not null, Namespace: "" })
            findings.Mismatch("--service", "This option needs --namespace.", "Add --namespace.");
        findings.ThrowIfAny();
        Login? credentials = login.Password is { } password ? new(login.User, password) : null;
        return (request, new() { Login = credentials, Tls = login.Tls });
    }
}
