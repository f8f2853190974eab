using System.Text.Json.Nodes;
using Pulumi;
using RedisInfra.Stacks;
using RedisInfra.Stacks.Reading;

namespace RedisInfra.Cli.Tests.Security;

/// <summary>Finds the secrets in stack files: the keys of all arguments whose names end with Password.</summary>
internal static class MarkedKeys
{
    /// <summary>Keys that a group needs besides its password.</summary>
    private static readonly Dictionary<string, string> s_needed = new() { ["name"] = "app", ["rules"] = "~* +@read" };

    /// <summary>A deployment of each topology, by its word, with a value for each of its secrets.</summary>
    /// <param name="valueOf">Creates the value of a secret from its path.</param>
    public static Dictionary<string, JsonObject> Deployments(Func<string, JsonNode> valueOf) =>
        StackTopology.All.ToDictionary(topology => topology.Word, topology =>
        {
            var keys = In(topology.Args().GetType(), topology.Word, valueOf) ?? [];
            keys["topology"] = topology.Word;
            if (topology.Word == "twemproxy")
            {
                keys["pools"] = new JsonObject { ["alpha"] = new JsonObject { ["port"] = 22121, ["shards"] = 1 } };
                // twemproxy only knows the default user, whose password has its own key.
                keys.Remove("users");
            }

            return keys;
        });

    /// <summary>The keys of a group; null if it has no secrets.</summary>
    private static JsonObject? In(Type args, string path, Func<string, JsonNode> valueOf)
    {
        var keys = new JsonObject();
        // A takeover needs a running source, so its own tests look for its passwords.
        foreach (var argument in Keys.ArgumentsOf(args).Where(argument => argument.Name != "Takeover"))
        {
            var (key, type) = (Keys.NameOf(argument), argument.PropertyType);
            var item = type.IsGenericType ? type.GetGenericArguments()[0] : type;
            if (argument.Name.EndsWith("Password", StringComparison.Ordinal))
                keys[key] = valueOf($"{path}.{key}");
            else if (item.IsSubclassOf(typeof(ResourceArgs)) && In(item, $"{path}.{key}", valueOf) is { } group)
                keys[key] = item == type ? group : new JsonArray(group);
        }

        if (keys.Count == 0)
            return null;
        foreach (var key in Keys.ArgumentsOf(args).Where(Keys.IsNeeded).Select(Keys.NameOf).Where(s_needed.ContainsKey))
            keys[key] = s_needed[key];
        return keys;
    }
}
