using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Nodes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Model.Shared;

/// <summary>
/// What a preview has shown, as a file for the update that follows it, perhaps on another machine. It contains neither
/// secrets nor names of keys. The provider writes the plans for servers; the command line adds the rest.
/// </summary>
/// <param name="Stack">The stack and the project, as their URNs begin: "urn:pulumi:prod::shop".</param>
/// <param name="Plans">The plan of each resource that changes servers, in that resource's own format.</param>
public sealed record SavedPlan(string Stack, ImmutableSortedDictionary<string, string> Plans)
{
    /// <summary>The environment variable with the file that a preview writes and its update reads.</summary>
    public const string SaveVariable = "REDISINFRA_SAVE_PLAN";

    /// <summary>The environment variable with the file whose plans previews and updates follow.</summary>
    public const string FollowVariable = "REDISINFRA_PLAN";

    private const int CurrentFormat = 1;

    private static readonly JsonSerializerOptions s_indented = new() { WriteIndented = true };

    /// <summary>The format number. It also covers the keys and the values of <see cref="Plans"/>.</summary>
    public int Format { get; init; } = CurrentFormat;

    /// <summary>The digest of the stack's configuration; null if plain Pulumi has made the file.</summary>
    public string? Configuration { get; init; }

    /// <summary>The operations of each resource that changes, by URN; null if plain Pulumi has made the file.</summary>
    public ImmutableSortedDictionary<string, ImmutableArray<string>>? Steps { get; init; }

    /// <summary>A file without plans.</summary>
    public static SavedPlan Empty(string stack) => new(stack, ImmutableSortedDictionary<string, string>.Empty);

    /// <summary>The <see cref="Stack"/> of a resource.</summary>
    public static string StackOf(string urn) => string.Join("::", urn.Split("::").Take(2));

    /// <summary>Reads a file.</summary>
    /// <param name="path">The file, for messages.</param>
    /// <param name="readText">Reads its text.</param>
    /// <exception cref="DiagnosticException">RI3312: it can't be read, or isn't a plan.</exception>
    public static SavedPlan Read(string path, Func<string, string> readText)
    {
        try
        {
            var plan = SpecJson.Read<SavedPlan>(JsonNode.Parse(readText(path)));
            return plan.Format == CurrentFormat ? plan : throw new JsonException();
        }
        catch (JsonException)
        {
            throw new DiagnosticException(
                ServerErrors.PlanUnusable.At(path, "The file is damaged, or isn't a plan of this RedisInfra version."));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new DiagnosticException(
                ServerErrors.PlanUnusable.At(path, $"The file can't be read: {exception.Message}"));
        }
    }

    /// <summary>Refuses a plan of another stack or project.</summary>
    /// <exception cref="DiagnosticException">RI3312.</exception>
    public void RequireStack(string path, string stack)
    {
        if (Stack != stack)
        {
            throw new DiagnosticException(
                ServerErrors.PlanUnusable.At(path, $"The plan was made for {Stack}, and this is {stack}."));
        }
    }

    /// <summary>The text of the file.</summary>
    public string ToJson() => JsonSerializer.Serialize(SpecJson.Write(this), s_indented) + "\n";
}
