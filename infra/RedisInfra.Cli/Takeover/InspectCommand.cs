using System.CommandLine;
using RedisInfra.Admin.Takeover;
using RedisInfra.Admin.Twemproxy.Files;
using RedisInfra.Cli.Common;
using RedisInfra.Cli.Deployed;
using RedisInfra.Cli.Options;
using RedisInfra.Kubernetes;
using RedisInfra.Kubernetes.Takeover;
using RedisInfra.Model.Errors;
using RedisInfra.Model.Takeover;
using RedisInfra.Model.Takeover.Planning;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Takeover;

/// <summary><c>redisinfra inspect</c>: docs/how-to/take-over.md. It only reads the source.</summary>
internal sealed class InspectCommand
{
    private static readonly string[] s_steps =
    [
        "Run `redisinfra up`. It rehearses, and changes nothing for clients.",
        "Stop any pipeline, GitOps sync or operator that applies the old installation.",
        "Remove the setting rehearse, and run `redisinfra up`. It switches the clients.",
        "Run `redisinfra status`. It names the old objects, and the page that says how to remove them.",
    ];

    private readonly Option<string[]> _nodes = new("--nodes")
    {
        Description = "Addresses of servers or Sentinels.",
        HelpName = "host:port,…",
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string?> _service = StringOption("A Service of the servers or Sentinels.", "--service");
    private readonly Option<string?> _file = StringOption("A nutcracker.yml with the servers.", "--nutcracker-file");
    private readonly Option<string?> _pool = StringOption("The pool in that file, if it has several.", "--pool");
    private readonly Option<string?> _master =
        StringOption("The master, if Sentinels monitor several.", "--master-name");
    private readonly Option<string?> _namespace =
        StringOption("The namespace of their pods, if any.", "--namespace", "-n");
    private readonly Option<string?> _context = StringOption("The context of the kubeconfig.", "--context");
    private readonly Option<string?> _name = StringOption("The name of the new deployment. Default: store.", "--name");
    private readonly Option<string?> _out = StringOption("Write a new project into this folder.", "--out");
    private readonly Option<string?> _stack = StringOption("The stack of that project. Default: dev.", "--stack", "-s");
    private readonly AccessOptions _access = new();

    public Command Create()
    {
        var command = new Command("inspect", "Read an existing Redis, and print the deployment that takes it over.")
        {
            _service, _nodes, _file, _pool, _master, _namespace, _context, _name, _out, _stack,
        };
        _access.AddTo(command);
        command.SetAction(RunAsync);
        return command;
    }

    private static Option<string?> StringOption(string description, string name, params string[] aliases) =>
        new(name, aliases) { Description = description };

    private static string[] SplitAtCommas(string list) =>
        list.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken cancellationToken)
    {
        var (request, access, project) = Read(parsed);
        var location = new PodLocation(request.Namespace, parsed.GetValue(_context), null);
        await using var client = request.Namespace == "" ? null : await location.ConnectAsync(cancellationToken);
        if (client is not null)
        {
            var directory = await client.DirectoryAsync(request.Namespace, cancellationToken);
            access = access with { Directory = directory, Pods = new PodConnector(client, request.Namespace) };
        }

        var proposal = await ProposeAsync(request, access, client, cancellationToken);
        var name = parsed.GetValue(_name) ?? "store";
        if (access.Directory.NameConflict(name, proposal.Source) is { } conflict)
        {
            throw new DiagnosticException(KubernetesErrors.ForeignObject.At(
                "--name", $"The new deployment can't be called {name}: {conflict}.",
                cause: "Clients could reach the wrong installation.", remedy: "Choose another name with --name."));
        }

        Write(parsed.InvocationConfiguration.Output, name, proposal with { Context = location.Context }, project);
        return ExitCodes.Done;
    }

    /// <summary>Without a project, the steps are comments, so that the output can be redirected into a file.</summary>
    private static void Write(TextWriter output, string name, Proposal proposal, NewProject? project)
    {
        var setPasswords = proposal.MissingPasswords.Select(key => $"'redis-infra:redis.{name}.{key}'")
            .Select(path => $"Run `redisinfra config set --secret --path {path}`, and enter the old password.");
        if (project is null)
        {
            WriteSteps("# ", setPasswords);
            output.Write(proposal.StackFile(name));
            return;
        }

        project.Write(name, proposal.StackFile(name));
        output.WriteLine($"Wrote {project.ProjectFile} and {project.StackFile}.");
        WriteSteps("", [$"Go to {project.Folder}, and read the comments in the stack file.", .. setPasswords]);

        void WriteSteps(string prefix, IEnumerable<string> preparations)
        {
            output.WriteLine(prefix + Docs.Link("The steps (docs/how-to/take-over.md):"));
            foreach (var (index, step) in preparations.Concat(s_steps).Index())
                output.WriteLine($"{prefix}{index + 1}. {step}");
        }
    }

    /// <summary>Reads the existing Redis, and proposes a deployment.</summary>
    private static async Task<Proposal> ProposeAsync(
        TakeoverRequest request, ServerAccess given, KubeClient? client, CancellationToken cancellationToken)
    {
        var login = await SourceLogin.FindAsync(request, given, client, cancellationToken);
        var (access, source) = login;
        request = request with { Tls = access.Tls is not null, TlsSecret = login.TlsSecret };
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
        var users = source.Ring is null ? new UserProposal(survey.Acl, login.Values) : UserProposal.None;
        return new(request, source, survey)
        {
            Users = users,
            Services = [.. access.Directory.ServicesOf(source)],
            Pool = await ProposePoolAsync(request, cancellationToken),
            Secret = users.DefaultPassword is { } found ? (found.Secret, found.Key) : login.PasswordSecret,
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

    private NewProject? ReadProject(ParseResult parsed, Findings findings)
    {
        if (parsed.GetValue(_out) is not { Length: > 0 } folder)
        {
            if (parsed.GetValue(_stack) is not null)
                findings.Invalid("--stack", "This option needs --out.", "Add --out, or remove the option.");
            return null;
        }

        var project = new NewProject(folder, parsed.GetValue(_stack) ?? "dev");
        project.Check(findings);
        return project;
    }

    private (TakeoverRequest, ServerAccess, NewProject?) Read(ParseResult parsed)
    {
        var findings = new Findings();
        var login = _access.Read(parsed, findings);
        var request = new TakeoverRequest(parsed.GetValue(_namespace) ?? "")
        {
            Service = parsed.GetValue(_service),
            Nodes = [.. (parsed.GetValue(_nodes) ?? []).SelectMany(SplitAtCommas)],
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
            findings.Invalid(
                "--service, --nodes, --nutcracker-file", $"{count} of these options are set.", "Set exactly one.");
        }

        if (request is { Service: not null, Namespace: "" })
            findings.Invalid("--service", "This option needs --namespace.", "Add --namespace.");
        var project = ReadProject(parsed, findings);
        // The updates of a new project run in another folder than this command.
        if (project is not null && request.NutcrackerFile is { Length: > 0 } file)
            request.NutcrackerFile = Path.GetFullPath(file);
        findings.ThrowIfAny();
        Login? credentials = login.Password is { } password ? new(login.User, password) : null;
        return (request, new() { Login = credentials, Tls = login.Tls }, project);
    }
}
