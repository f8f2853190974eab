using System.CommandLine;
using System.Text.RegularExpressions;
using Spectre.Console;

namespace RedisInfra.Runner.Lab;

/// <summary><c>redisinfra lab node off | on | cut | heal | add | remove</c>.</summary>
internal sealed partial class NodeCommands(IAnsiConsole console)
{
    public Command Create() => new("node", "Power off, cut off, add or remove a node of the lab.")
    {
        Operation(
            "off", "Power a node off. Its peers get neither FIN nor RST.",
            (node, _, token) => node.PowerOffAsync(token)),
        Operation("on", "Boot a node with the disks that it had.", (node, _, token) => node.PowerOnAsync(token)),
        Cut(),
        Operation("heal", "End all cuts of a node.", (node, _, token) => node.HealAsync(token)),
        Add(),
        Operation(
            "remove", "Delete a node for good, with the volumes that are bound to it.",
            (node, _, token) => node.RemoveAsync(token)),
    };

    private Command Cut()
    {
        var links = new Argument<NodeLink[]>("from")
        {
            Description = "The other nodes, the API server, DNS, or NFS. The default is all four.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var command = Operation(
            "cut", "Drop a node's packets silently. This machine still reaches the node.",
            (node, parsed, token) => node.CutAsync(parsed.GetValue(links) ?? [], token));
        command.Add(links);
        return command;
    }

    private Command Add()
    {
        var zone = new Option<string?>("--zone")
        {
            Description = "The node's zone. By default, nodes take zone-a, zone-b and zone-c in turn.",
        };
        zone.Validators.Add(result =>
        {
            if (result.GetValueOrDefault<string?>() is { } name && !ZoneName().IsMatch(name))
                result.AddError($"\"{name}\" is no name for a zone. Use lowercase letters, digits and hyphens.");
        });
        var command = Operation(
            "add", "Create another node.", (node, parsed, token) => node.AddAsync(parsed.GetValue(zone), token));
        command.Add(zone);
        return command;
    }

    private Command Operation(
        string name, string description, Func<LabNode, ParseResult, CancellationToken, Task<int>> run)
    {
        var node = new Argument<string>("node") { Description = "The name of the node, from node-a to node-i." };
        var command = new Command(name, description) { node };
        command.SetAction((parsed, token) => run(new(parsed.GetRequiredValue(node), console.WriteLine), parsed, token));
        return command;
    }

    [GeneratedRegex("^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$")]
    private static partial Regex ZoneName();
}
