using RedisInfra.Model.Agents;
using RedisInfra.Model.Tls;

namespace RedisInfra.Agent;

/// <summary>One version of the mounted passwords and certificates. The kubelet replaces a link to them.</summary>
internal sealed record AccessFolder(string Version)
{
    private static readonly string s_folder = Pod.PathOf(PodLayout.AccessFolder);

    public static AccessFolder Now =>
        new(new FileInfo($"{s_folder}/..data").LinkTarget ?? throw new IOException($"{s_folder} is empty"));

    /// <summary>The revision of the deployment's Secret.</summary>
    public string Revision => Read("revision").Trim();

    /// <summary>Null without TLS.</summary>
    public Certificates? Certificates =>
        Read("tls.crt") is { Length: > 0 } own ? new(own, Read("tls.key"), Read("ca.crt")) : null;

    public bool Has(string file) => File.Exists($"{s_folder}/{Version}/{file}");

    public string Read(string file) => File.ReadAllText($"{s_folder}/{Version}/{file}");
}
