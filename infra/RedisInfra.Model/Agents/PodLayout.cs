namespace RedisInfra.Model.Agents;

/// <summary>The names, folders and ports that components, the provider and the agent in a pod agree on.</summary>
public static class PodLayout
{
    /// <summary>The name of the agent's container, and of the volume with its program.</summary>
    public const string Agent = "agent";

    /// <summary>The name of the volume with users, passwords, certificates and settings.</summary>
    public const string Access = "access";

    /// <summary>The folder with the agent's program. Its content changes while the pod runs.</summary>
    public const string AgentFolder = "/opt/redisinfra";

    /// <summary>The agent's program in <see cref="AgentFolder"/>.</summary>
    public const string AgentProgram = "redisinfra-agent.dll";

    /// <summary>The file beside the program that has its <see cref="AgentStatus.Build"/>.</summary>
    public const string AgentBuild = "build";

    /// <summary>The folder with redis.conf. Its content never changes while the pod runs.</summary>
    public const string ConfigFolder = "/etc/redisinfra";

    /// <summary>The folder of <see cref="Access"/>.</summary>
    public const string AccessFolder = "/etc/redisinfra-access";

    /// <summary>The folder in memory that the containers of a pod share.</summary>
    public const string RunFolder = "/run/redisinfra";

    /// <summary>The folder with the certificates that the server uses.</summary>
    public const string TlsFolder = $"{RunFolder}/tls";

    /// <summary>The folder with the server's data.</summary>
    public const string DataFolder = "/data";

    /// <summary>The server's configuration, as far as only a restart changes it.</summary>
    public const string Config = $"{ConfigFolder}/redis.conf";

    /// <summary>A named pipe that <see cref="Config"/> includes. The server waits until the agent opens it.</summary>
    public const string Gate = $"{RunFolder}/gate";

    /// <summary>The rest of the configuration. The agent writes it before it opens <see cref="Gate"/>.</summary>
    public const string NodeConfig = $"{RunFolder}/node.conf";

    /// <summary>The Unix socket of the server. It is open whatever happens to ports and certificates.</summary>
    public const string Socket = $"{RunFolder}/redis.sock";

    /// <summary>The key in the Secret of <see cref="Access"/> with <see cref="AgentRequest.Credential"/>.</summary>
    public const string Credential = "admin";

    /// <summary>The port for the kubelet's probes.</summary>
    public const int ProbePort = 6378;

    /// <summary>The path of the probe that succeeds while the server is ready.</summary>
    public const string ReadyPath = "/ready";

    /// <summary>The path of the probe that succeeds while the agent runs.</summary>
    public const string LivePath = "/live";

    /// <summary>The port for calls. It is only open on loopback, where tunnels of the Kubernetes API end.</summary>
    public const int CallPort = 6377;

    /// <summary>The agent's command for a pod whose server runs without replication.</summary>
    public const string ServerCommand = "server";

    /// <summary>The agent's command for a server that is only started on trial. No client can connect.</summary>
    public const string TrialCommand = "trial";

    /// <summary>The agent's command that creates a folder on an NFS export, and ends.</summary>
    public const string FolderCommand = "folder";

    /// <summary>The agent's environment variable with the declared hang timeout in seconds.</summary>
    public const string HangTimeout = "HANG_TIMEOUT";
}
