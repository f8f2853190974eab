using System.Net;
using RedisInfra.Agent.Pods;

namespace RedisInfra.Agent.Twemproxy;

/// <summary>
/// Pins the address of a shard's new master in nutcracker's hosts file, so that nutcracker follows a failover without
/// DNS. An old address may lead to another shard, so a pin only lasts while a Sentinel's agent confirms it. That costs
/// a query in each round, so the pin ends when DNS works.
/// </summary>
internal sealed class PinnedMasters
{
    /// <summary>The time for nutcracker to connect to the new master, even if DNS loses only some lookups.</summary>
    private static readonly TimeSpan s_minLifetime = TimeSpan.FromMinutes(1);

    private readonly Pod _pod;
    private readonly HostsFile _file;

    /// <summary>Nothing is removed, so each line keeps its place in the file. It is also the lock.</summary>
    private readonly List<Pin> _pins = [];

    public PinnedMasters(Pod pod)
    {
        _pod = pod;
        _file = new HostsFile(pod);
        // Nobody has confirmed the pins of the previous agent since it ended.
        _file.Write("");
    }

    /// <summary>Whether <see cref="Confirm"/> must be called in this round.</summary>
    public bool NeedsAddress(string shard)
    {
        lock (_pins)
            return _pins.Exists(pin => pin.Shard == shard && !pin.HasEnded);
    }

    /// <summary>The shard has a new master. Its address is null if no Sentinel's agent knows it.</summary>
    public void Begin(string shard, string master, IPAddress? address)
    {
        lock (_pins)
            Save(new Pin(shard, master, _pod.Time.GetTimestamp()).At(address));
    }

    /// <summary>Records the master's present address, which is null if no Sentinel's agent knows it.</summary>
    public void Confirm(string shard, IPAddress? address)
    {
        lock (_pins)
        {
            var pin = _pins.Find(other => other.Shard == shard)!.At(address);
            if (pin.Lookup is { IsCompletedSuccessfully: true })
                pin = pin with { IsListed = false, HasEnded = true };
            else if (pin.Lookup is not { IsCompleted: false } && _pod.Time.GetElapsedTime(pin.Since) >= s_minLifetime)
                pin = pin with { Lookup = _pod.Network.ResolveAsync(pin.Master, CancellationToken.None) };
            Save(pin);
        }
    }

    private void Save(Pin pin)
    {
        var index = _pins.FindIndex(other => other.Shard == pin.Shard);
        if (index < 0)
            _pins.Add(pin);
        else
            _pins[index] = pin;
        _file.Write(string.Concat(_pins.Select(other => other.Line)));
    }

    /// <param name="Shard">The name that nutcracker looks up.</param>
    /// <param name="Master">The host of the shard's master.</param>
    /// <param name="Since">The timestamp of the failover.</param>
    private sealed record Pin(string Shard, string Master, long Since)
    {
        public IPAddress? Address { get; init; }

        public bool IsListed { get; init; }

        public bool HasEnded { get; init; }

        /// <summary>The latest attempt to find the master in DNS.</summary>
        public Task? Lookup { get; init; }

        /// <summary>Only the first character changes when the pin is no longer listed.</summary>
        public string Line => $"{(IsListed ? ' ' : '#')}{Address,-HostsFile.AddressWidth} {Shard}\n";

        public Pin At(IPAddress? address) => this with { Address = address ?? Address, IsListed = address is not null };
    }
}
