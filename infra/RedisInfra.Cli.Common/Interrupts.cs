using System.Runtime.InteropServices;

namespace RedisInfra.Cli.Common;

/// <summary>
/// The first Ctrl-C or SIGTERM asks the command to stop. Further signals end the process, unless the command handles
/// them itself: a running update stops at a consistent point, however long that takes.
/// </summary>
internal sealed class Interrupts : IDisposable
{
    private readonly CancellationTokenSource _stop = new();
    private readonly List<PosixSignalRegistration> _registrations = [];
    private int _count;

    public Interrupts()
    {
        _registrations.Add(PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal));
        _registrations.Add(PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSignal));
    }

    public CancellationToken Token => _stop.Token;

    public void Dispose()
    {
        foreach (var registration in _registrations)
            registration.Dispose();

        _stop.Dispose();
    }

    private void OnSignal(PosixSignalContext context)
    {
        if (Interlocked.Increment(ref _count) > 1)
            return;

        context.Cancel = true;
        _stop.Cancel();
    }
}
