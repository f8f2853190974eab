namespace RedisInfra.Stacks.Tests;

/// <summary>A key of a stack file, as the reference and the schema describe it.</summary>
/// <param name="Name">The key, without the groups that contain it.</param>
/// <param name="Meaning">Sentences in Markdown, which end with the limits of the value.</param>
/// <param name="Shape">What the value looks like.</param>
internal sealed record StackKey(string Name, string Meaning, Shape Shape)
{
    /// <summary>In words; null if the documentation names none.</summary>
    public string? Default { get; init; }

    /// <summary>What a change does, in words; null if the outer key or the nested keys say that.</summary>
    public string? Change { get; init; }

    /// <summary>The word that switches the setting off, which is allowed beside its shape.</summary>
    public string? None { get; init; }

    /// <summary>Whether it is a setting of the Redis servers, which twemproxy has in each pool.</summary>
    public bool IsOfServer { get; init; }
}

/// <summary>What the value of a key looks like.</summary>
internal abstract record Shape
{
    /// <param name="Name">The name of the type in the reference.</param>
    public sealed record Scalar(string Name) : Shape
    {
        public static Scalar Text { get; } = new("string");

        public static Scalar Amount { get; } = new("amount");

        public static Scalar Duration { get; } = new("duration");

        public static Scalar Number { get; } = new("whole number");

        public static Scalar Flag { get; } = new("true or false");
    }

    public sealed record Choice(IReadOnlyList<(string Word, string Meaning)> Words) : Shape;

    public sealed record ListOf(Shape Item) : Shape;

    public sealed record MapOf(Shape Item) : Shape;

    /// <summary>An object of Kubernetes, such as a Toleration, whose keys Kubernetes documents.</summary>
    public sealed record Manifest(string Kind) : Shape;

    /// <summary>Nested keys. A key that has two forms, such as <c>snapshots</c>, is listed twice.</summary>
    /// <param name="Name">A name that no other group has.</param>
    public sealed record Group(string Name) : Shape
    {
        public List<StackKey> Keys { get; } = [];

        /// <summary>Whether the keys exclude each other, like the kinds of storage.</summary>
        public bool IsOneOf { get; init; }
    }
}
