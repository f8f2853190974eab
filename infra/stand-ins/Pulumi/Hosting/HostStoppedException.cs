namespace Pulumi.Hosting;

/// <summary>
/// The host accepts nothing more from this program and has reported the reason: a resource failed, or the run was
/// cancelled. All waiting calls of <see cref="IMonitor"/> throw this; the program ends without a message of its own.
/// </summary>
internal sealed class HostStoppedException(string message = "The host has ended this run.") : Exception(message);
