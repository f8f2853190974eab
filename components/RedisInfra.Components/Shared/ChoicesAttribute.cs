using System.Reflection;

namespace RedisInfra.Components;

/// <summary>
/// The allowed values of an argument that takes Kubernetes keywords. They are strings, as in the types of the
/// Kubernetes provider.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
internal sealed class ChoicesAttribute(params string[] words) : Attribute
{
    public IReadOnlyList<string> Words => words;

    /// <summary>Refuses a value that isn't one of the choices of an argument of <typeparamref name="T"/>.</summary>
    /// <param name="argument">The argument's path in messages. Its last part is the name of the property.</param>
    /// <param name="value">The value; null if it isn't set.</param>
    /// <param name="violations">Receives the finding.</param>
    public static void Check<T>(string argument, string? value, Violations violations)
    {
        var words = typeof(T).GetProperty(argument.Split('.')[^1])!.GetCustomAttribute<ChoicesAttribute>()!.Words;
        if (value is not null)
            violations.RequireOneOf(argument, value, words);
    }
}
