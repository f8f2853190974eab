namespace Pulumi;

/// <summary>A union whose type arguments don't matter.</summary>
internal interface IUnion
{
    object Value { get; }
}

public readonly struct Union<T0, T1> : IEquatable<Union<T0, T1>>, IUnion
{
    private readonly bool _isSecond;
    private readonly T0? _first;
    private readonly T1? _second;

    private Union(bool isSecond, T0? first, T1? second) => (_isSecond, _first, _second) = (isSecond, first, second);

    public bool IsT0 => !_isSecond;
    public bool IsT1 => _isSecond;
    public T0 AsT0 => IsT0 ? _first! : throw new InvalidOperationException($"The union holds a {typeof(T1).Name}.");
    public T1 AsT1 => IsT1 ? _second! : throw new InvalidOperationException($"The union holds a {typeof(T0).Name}.");
    public object Value => IsT0 ? _first! : _second!;

    public static Union<T0, T1> FromT0(T0 input) => new(false, input, default);
    public static Union<T0, T1> FromT1(T1 input) => new(true, default, input);

    public static implicit operator Union<T0, T1>(T0 t) => FromT0(t);
    public static implicit operator Union<T0, T1>(T1 t) => FromT1(t);

    public bool Equals(Union<T0, T1> other) => _isSecond == other._isSecond && Equals(Value, other.Value);
    public override bool Equals(object? obj) => obj is Union<T0, T1> other && Equals(other);
    public override int GetHashCode() => HashCode.Combine(_isSecond, Value);
    public override string ToString() => $"{(IsT0 ? typeof(T0) : typeof(T1)).FullName}: {Value}";
    public static bool operator ==(Union<T0, T1> left, Union<T0, T1> right) => left.Equals(right);
    public static bool operator !=(Union<T0, T1> left, Union<T0, T1> right) => !left.Equals(right);
}
