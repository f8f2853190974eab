using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using Pulumi;
using RedisInfra.Model.Shared;

namespace RedisInfra.Provider.Shared;

/// <summary>
/// Keeps the fingerprint of what a preview saw until the following update, which may run in another process. A
/// fingerprint older than an hour is ignored, because it is taken to be from somebody else's preview. If a fingerprint
/// is lost, the update doesn't compare its plan with the preview.
/// </summary>
internal sealed class PlanMemory(TimeProvider time, string? folder = null)
{
    private static readonly TimeSpan s_lifetime = TimeSpan.FromHours(1);
    private readonly string _folder = folder
        ?? Path.Combine(Path.GetTempPath(), $"redisinfra-plans-{Environment.UserName}");

    private readonly ConcurrentDictionary<string, string> _shown = new();

    /// <summary>
    /// The id of the command that runs. A fingerprint only binds the command that has stored it. Plain Pulumi has no
    /// id, so there each preview replaces or deletes the fingerprint of the previous one.
    /// </summary>
    public string Run { get; init; } = "";

    /// <summary>The key of a strategy's plans in one stack: "… urn:pulumi:dev::project".</summary>
    public static string KindOf(string strategy, Urn urn) => $"{strategy} {SavedPlan.StackOf($"{urn}")}";

    /// <summary>Stores a fingerprint.</summary>
    /// <param name="kind">The kind of resource.</param>
    /// <param name="id">The cluster's id.</param>
    /// <param name="fingerprint">The fingerprint of what was seen.</param>
    public void Keep(string kind, string id, string fingerprint)
    {
        _shown[PathOf(kind, id)] = fingerprint;
        var now = time.GetUtcNow().ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture);
        try
        {
            if (OperatingSystem.IsWindows())
            {
                Directory.CreateDirectory(_folder);
            }
            else
            {
                Directory.CreateDirectory(_folder, UnixFileMode.UserRead | UnixFileMode.UserWrite
                | UnixFileMode.UserExecute);
            }

            File.WriteAllText(PathOf(kind, id), $"{now} {fingerprint}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // Without the file, the update doesn't compare its plan with the preview.
        }
    }

    /// <summary>Whether the preview in this process has stored a fingerprint.</summary>
    public bool WasShown(string kind, string id) => FindShown(kind, id) is not null;

    /// <summary>The fingerprint that the preview in this process has stored; null if there is none.</summary>
    public string? FindShown(string kind, string id) => _shown.GetValueOrDefault(PathOf(kind, id));

    /// <summary>Returns the fingerprint and deletes it; null when there was no preview.</summary>
    public string? Take(string kind, string id)
    {
        try
        {
            var path = PathOf(kind, id);
            _shown.TryRemove(path, out _);
            if (!File.Exists(path))
                return null;
            var words = File.ReadAllText(path).Split(' ');
            File.Delete(path);
            var isRead = words.Length == 2
                && long.TryParse(words[0], CultureInfo.InvariantCulture, out var then)
                && time.GetUtcNow() - DateTimeOffset.FromUnixTimeSeconds(then) < s_lifetime;
            return isRead ? words[1] : null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private string PathOf(string kind, string id) =>
        Path.Combine(_folder, Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{Run} {kind} {id}"))));
}
