namespace Pulumi;

/// <summary>An output whose type argument doesn't matter.</summary>
internal interface IOutput
{
    Task<OutputData> DataTask { get; }

    Output<TResult> UntypedApply<TResult>(Func<object?, Output<TResult>> func);
}
