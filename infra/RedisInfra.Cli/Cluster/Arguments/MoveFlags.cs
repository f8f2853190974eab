using System.CommandLine;
using RedisInfra.Admin.Cluster.Migration;
using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;
using RedisInfra.Model.Cluster.Observation;
using RedisInfra.Model.Cluster.Topology;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Cluster.Arguments;

/// <summary>The options of commands that move slots.</summary>
internal sealed class MoveFlags
{
    private const int FingerprintDigits = 16;
    private static readonly string[] s_methods = ["auto", "windows", "atomic"];

    private readonly BalanceOption _balance = new();

    private readonly NumberOption _budget = NumberOption.Create(
        "--budget-ms", "How long a batch of keys may block the servers: longer is faster. Default: a quarter of a "
            + "round trip, from 1 to 20.", 0.1, 1000);

    private readonly Option<bool> _gentle = new("--gentle")
    {
        Description = "Use a quarter of the budget, and pause three times as long as each batch took.",
    };

    private readonly NumberOption _latency = NumberOption.Create(
        "--max-latency-ms", "Slow down while a PING takes longer than this.", 0.1, 60_000);

    private readonly Option<string?> _method = new("--method")
    {
        Description = "auto (the best that all servers support), windows (SETSLOT and MIGRATE), or atomic (Redis 8.4, "
            + "Valkey 9).",
        HelpName = string.Join('|', s_methods),
    };

    private readonly Option<string?> _fingerprint = new("--fingerprint")
    {
        Description = "Refuse when the topology has changed since `plan` printed this.",
        HelpName = "HEX",
    };

    public void AddTo(Command command)
    {
        Option[] options =
        [
            _balance.Option, _budget.Option, _gentle, _latency.Option, _method, _fingerprint,
            CommonOptions.DryRun, CommonOptions.Yes, CommonOptions.Json,
        ];
        foreach (var option in options)
            command.Add(option);
    }

    public MoveSettings Read(ParseResult parsed, TimeSpan? timeout, Findings findings)
    {
        var method = parsed.GetValue(_method) ?? "auto";
        var defaults = new MoveOptions();
        var options = defaults with
        {
            Budget = _budget.Read(parsed, findings) is { } budget ? TimeSpan.FromMilliseconds(budget) : null,
            Gentle = parsed.GetValue(_gentle),
            LatencyLimit = _latency.Read(parsed, findings) is { } limit ? TimeSpan.FromMilliseconds(limit) : null,
            Timeout = timeout ?? defaults.Timeout,
            Method = method == "windows" ? MigrationMethod.Windows : null,
            ExpectedFingerprint = Fingerprint(parsed, findings),
        };
        if (!s_methods.Contains(method))
        {
            findings.Invalid(
                "--method", $"There is no method \"{method}\".", $"Use one of these: {string.Join(", ", s_methods)}.");
        }

        return new MoveSettings(options, IsAtomic: method == "atomic", _balance.Read(parsed, findings));
    }

    private string? Fingerprint(ParseResult parsed, Findings findings)
    {
        var text = parsed.GetValue(_fingerprint);
        if (text is null || (text.Length == FingerprintDigits && text.All(char.IsAsciiHexDigitLower)))
            return text;

        findings.Invalid(
            "--fingerprint", $"\"{text}\" isn't 16 hexadecimal digits.",
            "Use the fingerprint that `redisinfra cluster plan` printed.");
        return null;
    }
}

/// <summary>The values of <see cref="MoveFlags"/>.</summary>
/// <param name="IsAtomic">Whether the servers' own migration is demanded, which depends on their engine.</param>
internal sealed record MoveSettings(MoveOptions Move, bool IsAtomic, SlotBalance Balance)
{
    /// <exception cref="DiagnosticException">The servers don't support the requested method.</exception>
    public MoveOptions For(ObservedCluster cluster)
    {
        if (!IsAtomic)
            return Move;

        var methods = cluster.Live.Select(view => view.Method).Distinct().ToList();
        if (methods is [MigrationMethod.RedisImport or MigrationMethod.ValkeyMigrateSlots])
            return Move with { Method = methods[0] };

        throw new DiagnosticException(CommandLineErrors.InvalidOption.At(
            "--method", "The members don't all support the same atomic method.",
            cause: "Redis has one from 8.4 on, and Valkey has another from 9 on.",
            remedy: "Use auto, or upgrade the members."));
    }
}
