using System.Collections.Immutable;
using System.CommandLine;
using System.Globalization;
using RedisInfra.Cli.Options;

namespace RedisInfra.Cli.Cluster.Arguments;

/// <summary>
/// <c>--weights a:6379=2,b:6379=1</c>: a master, by address or by the first digits of its id, and its weight.
/// </summary>
internal sealed class WeightOption
{
    private const int MaxWeight = 1000;

    public Option<string[]> Option { get; } = new("--weights")
    {
        Description = "Each master's share of the slots, by host:port or by the first digits of its id (4 or more). "
            + "0 drains the master. Default: 1 each.",
        HelpName = "member=2,…",
        Arity = ArgumentArity.OneOrMore,
        AllowMultipleArgumentsPerToken = false,
    };

    public ImmutableArray<(string Node, int Weight)> Read(ParseResult parsed, Findings findings)
    {
        var weights = ImmutableArray.CreateBuilder<(string, int)>();
        foreach (var text in AddressList.Split(parsed.GetValue(Option)))
        {
            var at = text.LastIndexOf('=');
            if (at > 0
                && int.TryParse(text.AsSpan(at + 1), NumberStyles.None, CultureInfo.InvariantCulture, out var weight)
                && weight <= MaxWeight)
            {
                weights.Add((text[..at], weight));
                continue;
            }

            findings.Invalid(
                Option.Name, $"\"{text}\" isn't member=weight with a weight of 0 to {MaxWeight}.",
                "Write it like 10.0.0.7:6379=2.");
        }

        return weights.ToImmutable();
    }
}
