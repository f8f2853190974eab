namespace Pulumi;

/// <summary>The arguments of a function.</summary>
public abstract class InvokeArgs : InputArgs;

/// <summary>The stand-in only calls the engine's own functions, which take no options.</summary>
public class InvokeOptions;
