using System.Collections.Immutable;
using System.CommandLine;
using RedisInfra.Cli.Options;
using RedisInfra.Redis.Addresses;

namespace RedisInfra.Cli.Cluster.Arguments;

/// <summary>An option that names servers: "host:port", separated by commas or given more than once.</summary>
internal sealed class AddressList(string name, string description)
{
    public Option<string[]> Option { get; } = new(name)
    {
        Description = description,
        HelpName = "host:port,…",
        Arity = ArgumentArity.OneOrMore,
        AllowMultipleArgumentsPerToken = false,
    };

    /// <summary>The strings between the commas.</summary>
    public ImmutableArray<string> Texts(ParseResult parsed) => Split(parsed.GetValue(Option));

    public ImmutableArray<ServerAddress> Read(ParseResult parsed, Findings findings)
    {
        var addresses = ImmutableArray.CreateBuilder<ServerAddress>();
        foreach (var text in Texts(parsed))
        {
            if (!ServerAddress.TryParse(text, out var address))
            {
                findings.Invalid(
                    Option.Name, $"\"{text}\" isn't host:port.",
                    "Write a name or an IP, a colon and a port. Put an IPv6 address in brackets: [::1]:6379.");
            }
            else if (addresses.Contains(address))
            {
                findings.Invalid(Option.Name, $"{address} is given twice.", "Name each member once.");
            }
            else
            {
                addresses.Add(address);
            }
        }

        return addresses.ToImmutable();
    }

    public static ImmutableArray<string> Split(IEnumerable<string>? values) =>
    [
        .. (values ?? []).SelectMany(value => value.Split(
            ',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)),
    ];
}
