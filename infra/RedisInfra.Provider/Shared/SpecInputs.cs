using RedisInfra.Model.Shared;

namespace RedisInfra.Provider.Shared;

/// <summary>The inputs of a resource, once they are known: its spec record, and its other inputs.</summary>
/// <typeparam name="TSpec">The input record.</typeparam>
/// <param name="bag">The inputs as the engine sent them.</param>
/// <param name="other">
/// The inputs on the other side of an update: the old inputs if this object has the new inputs, and vice versa.
/// </param>
internal sealed class SpecInputs<TSpec>(PropertyBag bag, PropertyBag other)
{
    /// <summary>The inputs as the engine sent them.</summary>
    public PropertyBag Bag { get; } = bag;

    public TSpec Spec { get; } = bag.Require<TSpec>(SpecJson.InputName);

    /// <summary>The cluster and the namespace; null if servers are reached at their addresses, as in tests.</summary>
    public KubernetesSettings? KubernetesOrNull { get; } = KubernetesSettings.In(bag);

    public KubernetesSettings Kubernetes =>
        KubernetesOrNull ?? throw InputValues.Invalid("kubernetes", "The value is missing.");

    public string Id => $"{KubernetesOrNull?.Namespace}/{KubernetesOrNull?.Deployment}";

    /// <summary>An input outside of the spec record; the default value if it isn't set.</summary>
    /// <param name="name">Its property in the arguments: <c>nameof(XArgs.Password)</c>.</param>
    public T? Find<T>(string name) => Bag.Read<T>(name);

    /// <summary>A required input outside of the spec record.</summary>
    public T Require<T>(string name) => Bag.Require<T>(name);

    /// <summary>The value of an input on the other side of an update; the default value if there is none.</summary>
    public T? FindOther<T>(string name) => other.Read<T>(name);
}
