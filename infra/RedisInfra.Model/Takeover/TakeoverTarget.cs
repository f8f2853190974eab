using RedisInfra.Contract.Backups.Format;
using RedisInfra.Model.Security;
using RedisInfra.Model.Takeover.Sources;

namespace RedisInfra.Model.Takeover;

/// <summary>What is known of a deployment before its servers exist.</summary>
public sealed record TakeoverTarget
{
    /// <summary>The deployment's name in messages.</summary>
    public string Name { get; set; } = "";

    /// <summary>The deployment's name in commands.</summary>
    public string Deployment { get; set; } = "";

    /// <summary>The deployment's topology.</summary>
    public BackupTopology Topology { get; set; }

    /// <summary>The declared number of replicas of each master. The switch waits for all of them.</summary>
    public int ReplicasPerShard { get; set; }

    /// <summary>The bytes for keys at all its masters together; 0 for no limit.</summary>
    public long Memory { get; set; }

    /// <summary>The number of the deployment's databases.</summary>
    public int Databases { get; set; } = 1;

    /// <summary>The declared values of the <see cref="Planning.ClientSettings"/>.</summary>
    public IReadOnlyDictionary<string, string> Settings { get; set; } = new Dictionary<string, string>();

    /// <summary>The declared modules, by their names or paths.</summary>
    public string[] Modules { get; set; } = [];

    /// <summary>Whether the image may know more types without a module, such as the vector sets of Redis 8.</summary>
    public bool MayHaveOtherTypes { get; set; }

    /// <summary>Whether fields of hashes can expire there; true if its version isn't known.</summary>
    public bool ExpiresFields { get; set; } = true;

    /// <summary>Whether the deployment has TLS with a generated CA.</summary>
    public bool HasOwnCa { get; set; }

    /// <summary>The name of the deployment's master in Sentinel; null for other topologies.</summary>
    public string? MasterName { get; set; }

    /// <summary>The users that can sign in at the servers and at the Sentinels.</summary>
    public IReadOnlyList<DeclaredLogin> Logins { get; set; } =
        [new(ClientConnection.DefaultUser, IsAtSentinels: false, Generated: null, HasPrevious: false)];

    /// <summary>The commands that each user may run at the servers. A user without an entry isn't checked.</summary>
    public IReadOnlyDictionary<string, CommandPermissions> Permissions { get; set; } =
        new Dictionary<string, CommandPermissions>();

    /// <summary>Who may connect; null if the deployment has no NetworkPolicy.</summary>
    public ClientAdmission? Admission { get; set; }

    internal bool HasUser(string user, bool isAtSentinels = false) =>
        Logins.Any(login => login.User == user && login.IsAtSentinels == isAtSentinels);
}
