using System.CommandLine;
using RedisInfra.Cli.Options;
using RedisInfra.Model.Cluster.Topology;

namespace RedisInfra.Cli.Cluster.Arguments;

/// <summary><c>--balance</c>: what the shards have in equal parts.</summary>
internal sealed class BalanceOption
{
    public Option<string?> Option { get; } = new("--balance")
    {
        Description = "slots (even numbers of slots; bytes decide which slots move), or bytes (even memory; also "
            + "corrects an imbalance of over 10 %). Default: slots.",
        HelpName = "slots|bytes",
    };

    public SlotBalance Read(ParseResult parsed, Findings findings)
    {
        var text = parsed.GetValue(Option);
        if (text is not (null or "slots" or "bytes"))
            findings.Invalid("--balance", $"There is no balance \"{text}\".", "Use slots or bytes.");
        return text == "bytes" ? SlotBalance.Bytes : SlotBalance.Slots;
    }
}
