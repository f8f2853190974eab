using System.Collections.Immutable;

namespace Pulumi;

/// <summary>The value of an output. <see cref="Value"/> has no meaning while it isn't known.</summary>
/// <remarks>
/// Neither this type nor the async methods on it are generic. Otherwise each run of a program would compile them again
/// for every type of output.
/// </remarks>
internal sealed record OutputData(ImmutableHashSet<Resource> Resources, object? Value, bool IsKnown, bool IsSecret)
{
    public static Task<OutputData> Plain(object? value, bool isSecret) =>
        Task.FromResult(new OutputData([], value, IsKnown: true, isSecret));

    public static async Task<OutputData> WithSecretAsync(Task<OutputData> data, bool isSecret) =>
        await data.ConfigureAwait(false) with { IsSecret = isSecret };

    /// <summary>Continues with the output that <paramref name="next"/> returns, if the value is known.</summary>
    public static async Task<OutputData> ThenAsync(Task<OutputData> first, Func<object?, IOutput?> next, object? empty)
    {
        var data = await first.ConfigureAwait(false);
        if (!data.IsKnown || next(data.Value) is not { } inner)
            return data with { Value = empty };

        var result = await inner.DataTask.ConfigureAwait(false);
        return result.Including(data);
    }

    /// <summary>Makes one value from several outputs, if all their values are known.</summary>
    public static async Task<OutputData> CombineAsync(IOutput[] outputs, Func<object?[], object?> make)
    {
        var values = new object?[outputs.Length];
        var all = new OutputData([], null, IsKnown: true, IsSecret: false);
        for (var i = 0; i < outputs.Length; i++)
        {
            var data = await outputs[i].DataTask.ConfigureAwait(false);
            values[i] = data.Value;
            all = all.Including(data);
        }

        return all.IsKnown ? all with { Value = make(values) } : all;
    }

    private OutputData Including(OutputData other) =>
        new(Resources.Union(other.Resources), Value, IsKnown && other.IsKnown, IsSecret || other.IsSecret);
}
