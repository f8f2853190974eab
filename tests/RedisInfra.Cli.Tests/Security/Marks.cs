using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;

namespace RedisInfra.Cli.Tests.Security;

/// <summary>Secrets, and where they appear though they must not.</summary>
internal sealed class Marks
{
    /// <summary>The length of the part that is looked for. It has only letters and digits.</summary>
    private const int Length = 14;

    /// <summary>Keys of Secrets that contain no password.</summary>
    private static readonly string[] s_open =
    [
        "username", "users", "sentinel-users", "revision", "ports", "internal", "ca.crt", "tls.crt", "tls.key",
        "namespace", "external", "exporter.pl", "http.pl", "certificate", "password-sources",
    ];

    /// <summary>The secrets by the texts that reveal them.</summary>
    private readonly Dictionary<string, string> _names = new(StringComparer.OrdinalIgnoreCase);
    private readonly List<string> _found = [];

    /// <summary>Creates a password. JSON, YAML, URLs, shells and XML write its end differently.</summary>
    public string New(string name)
    {
        var value = $"m{Guid.NewGuid():N}"[..Length] + """
            "\'&%+/<=>$x{}#;`!*
            """;
        Add(name, value);
        return value;
    }

    /// <summary>Adds all passwords in a Secret of Kubernetes, also generated ones.</summary>
    public void AddSecret(JsonNode secret)
    {
        // A binding has addresses, and copies of the passwords in other Secrets.
        if ((string?)secret["type"] == "servicebinding.io/redis")
            return;
        // These are Secrets so that few users can write them. Their content is public.
        var role = (string?)secret["metadata"]?["labels"]?["app.kubernetes.io/component"];
        if ((bool?)secret["immutable"] is true || role is "set" or "ips" or "zones" or "ensemble")
            return;
        foreach (var (key, value) in secret["data"]?.AsObject().Where(IsSecret) ?? [])
        {
            Add(
                $"{secret["metadata"]!["name"]}.{key}",
                Encoding.UTF8.GetString(Convert.FromBase64String((string)value!)));
        }
    }

    /// <summary>
    /// Certificates and settings of twemproxy have a prefix. Without TLS, files for it are empty.
    /// </summary>
    private static bool IsSecret(KeyValuePair<string, JsonNode?> file) =>
        !file.Key.EndsWith("settings", StringComparison.Ordinal)
        && !s_open.Contains(file.Key.Replace("proxy-", "", StringComparison.Ordinal)) && (string?)file.Value != "";

    /// <summary>
    /// The files in a folder, without Pulumi's copies of the stack file: they have what isn't encrypted there (RI1015).
    /// </summary>
    public static IEnumerable<string> FilesIn(string folder) =>
        Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .Where(file => !file.EndsWith(".history.json", StringComparison.Ordinal));

    /// <summary>Looks for secrets in a text.</summary>
    /// <param name="place">The text's name in the result.</param>
    /// <param name="text">The text.</param>
    /// <param name="allowed">The ends of the names of secrets that may be there.</param>
    public void Check(string place, string text, params string[] allowed)
    {
        var names = SearchValues.Create([.. _names.Keys], StringComparison.OrdinalIgnoreCase);
        var seen = new HashSet<string>();
        for (int at = 0, next; (next = text.AsSpan(at).IndexOfAny(names)) >= 0; at += next + 1)
        {
            var start = at + next;
            var (_, name) = _names.First(
                one => text.AsSpan(start).StartsWith(one.Key, StringComparison.OrdinalIgnoreCase));
            if (!allowed.Any(name.EndsWith) && seen.Add(name))
                _found.Add($"{place} has {name}: {text[Math.Max(0, start - 100)..start].ReplaceLineEndings(" ")}");
        }
    }

    /// <summary>Fails if a secret was found.</summary>
    public void AssertHidden() => Assert.True(_found.Count == 0, string.Join('\n', _found));

    private void Add(string name, string value)
    {
        var bytes = Encoding.UTF8.GetBytes(value);
        _names[value[..Length]] = name;
        // A text around it shifts its characters in base64.
        for (var before = 0; before < 3; before++)
        {
            var text = Convert.ToBase64String(Encoding.UTF8.GetBytes(new string(' ', before) + value[..Length]));
            _names[text[((before * 8 + 5) / 6)..((before + Length) * 8 / 6)]] = $"{name} in base64";
        }

        _names[Convert.ToHexString(SHA256.HashData(bytes))] = $"the digest of {name}";
        _names[Convert.ToHexString(SHA1.HashData(bytes))] = $"the digest of {name}";
        _names[Convert.ToHexString(MD5.HashData(bytes))] = $"the digest of {name}";
        // Like ZooKeeper.
        _names[Convert.ToBase64String(SHA1.HashData(Encoding.UTF8.GetBytes($"super:{value}")))] =
            $"the digest of {name}";
    }
}
