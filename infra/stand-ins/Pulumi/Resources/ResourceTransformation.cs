namespace Pulumi;

/// <summary>
/// Changes the arguments and options of a resource before it is registered; null keeps them as they are.
/// </summary>
public delegate ResourceTransformationResult? ResourceTransformation(ResourceTransformationArgs args);
