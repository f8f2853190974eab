namespace RedisInfra.Provider.Shared;

/// <summary>Environment variables with which the user answers a refusal.</summary>
internal static class Variables
{
    /// <summary>The entries of a variable, which are separated by commas.</summary>
    public static string[] Entries(string variable) => (Environment.GetEnvironmentVariable(variable) ?? "")
        .Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
