using System.Collections.Immutable;
using RedisInfra.Redis.Slots;

namespace RedisInfra.Model.Cluster.Rebalancing;

/// <summary>The owner of each slot as an array: planning reads every slot many times.</summary>
internal sealed class SlotMap
{
    /// <summary>The value for no owner.</summary>
    public const int Nobody = -1;

    private readonly int[] _owners = new int[SlotRange.SlotCount];

    public SlotMap(ImmutableArray<PlannedMaster> planned)
    {
        Array.Fill(_owners, Nobody);
        for (var master = 0; master < planned.Length; master++)
        {
            foreach (var slot in planned[master].Owned)
                _owners[slot] = master;
        }
    }

    /// <summary>The owner of a slot; <see cref="Nobody"/> before the first and after the last slot.</summary>
    public int this[int slot] => (uint)slot < SlotRange.SlotCount ? _owners[slot] : Nobody;
}
