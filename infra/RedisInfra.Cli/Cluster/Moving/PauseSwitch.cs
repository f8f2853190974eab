using System.Runtime.InteropServices;
using RedisInfra.Admin.Cluster.Migration;

namespace RedisInfra.Cli.Cluster.Moving;

/// <summary>Pauses and resumes a move: the key p on a terminal, SIGUSR1 everywhere but on Windows.</summary>
internal sealed class PauseSwitch : IAsyncDisposable
{
    private static readonly TimeSpan s_keyPoll = TimeSpan.FromMilliseconds(100);

    /// <summary>SIGUSR1 has no name in .NET: it is 10 on Linux, 30 on macOS.</summary>
    private static readonly PosixSignal s_usr1 = (PosixSignal)(OperatingSystem.IsMacOS() ? 30 : 10);

    private readonly MoveControl _control;
    private readonly Action<string> _report;
    private readonly PosixSignalRegistration? _signal;
    private readonly CancellationTokenSource _end = new();
    private readonly Task _keys;

    /// <param name="control">The move to pause.</param>
    /// <param name="hasKeyboard">Whether keys can be pressed.</param>
    /// <param name="report">Receives a message when the move pauses and when it continues.</param>
    public PauseSwitch(MoveControl control, bool hasKeyboard, Action<string> report)
    {
        _control = control;
        _report = report;
        if (!OperatingSystem.IsWindows())
        {
            _signal = PosixSignalRegistration.Create(s_usr1, context =>
            {
                context.Cancel = true;
                Toggle();
            });
        }

        _keys = hasKeyboard ? ReadKeysAsync() : Task.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        _signal?.Dispose();
        await _end.CancelAsync();
        await _keys;
        _end.Dispose();
    }

    private void Toggle()
    {
        if (_control.IsPaused)
        {
            _control.Resume();
            _report("continuing");
        }
        else
        {
            _control.Pause();
            _report("paused: press p (or send SIGUSR1) to continue");
        }
    }

    private async Task ReadKeysAsync()
    {
        while (!_end.IsCancellationRequested)
        {
            while (Console.KeyAvailable)
            {
                if (Console.ReadKey(intercept: true).Key == ConsoleKey.P)
                    Toggle();
            }

            await Task.Delay(s_keyPoll, _end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
