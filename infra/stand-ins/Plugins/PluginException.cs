namespace RedisInfra.StandIns.Plugins;

/// <summary>A refusal of a stand-in. Like the errors of the official plugins, it has a message and no code.</summary>
internal sealed class PluginException(string message) : Exception(message);
