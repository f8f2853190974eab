using System.Collections.Immutable;
using System.Globalization;

namespace Pulumi;

public static partial class Output
{
    public static Output<T> Create<T>(T value) => new(OutputData.Plain(value, isSecret: false));

    public static Output<T> Create<T>(Task<T> value) => Output<T>.Create(value, isSecret: false);

    public static Output<T> CreateSecret<T>(T value) => new(OutputData.Plain(value, isSecret: true));

    public static Output<T> CreateSecret<T>(Task<T> value) => Output<T>.Create(value, isSecret: true);

    public static Output<T> CreateSecret<T>(Output<T> value)
    {
        ArgumentNullException.ThrowIfNull(value);
        return new(OutputData.WithSecretAsync(value.DataTask, isSecret: true));
    }

    public static Output<T> Unsecret<T>(Output<T> output) =>
        new(OutputData.WithSecretAsync(output.DataTask, isSecret: false));

    public static async Task<bool> IsSecretAsync<T>(Output<T> output) =>
        (await output.DataTask.ConfigureAwait(false)).IsSecret;

    public static Output<ImmutableArray<T>> All<T>(params Input<T>[] inputs) => All(inputs.AsEnumerable());

    public static Output<ImmutableArray<T>> All<T>(IEnumerable<Input<T>> inputs) =>
        All(inputs.Select(input => input.ToOutput()));

    public static Output<ImmutableArray<T>> All<T>(params Output<T>[] outputs) => All(outputs.AsEnumerable());

    public static Output<ImmutableArray<T>> All<T>(IEnumerable<Output<T>> outputs) =>
        Combine(outputs, values => ImmutableArray.Create(Array.ConvertAll(values, Output<T>.Cast)));

    public static Output<string> Format(FormattableString formattableString) =>
        Combine(formattableString.GetArguments().Select(AsOutput), values =>
            string.Format(CultureInfo.InvariantCulture, formattableString.Format, values));

    private static Output<TResult> Combine<TResult>(IEnumerable<IOutput> outputs, Func<object?[], TResult> make) =>
        new(OutputData.CombineAsync([.. outputs], values => make(values)));

    private static IOutput AsOutput(object? value) => value switch
    {
        IOutput output => output,
        IInput input => input.ToOutput(),
        Task task => throw new ArgumentException($"Wrap the {task.GetType().Name} in Output.Create first."),
        _ => Create(value),
    };
}
