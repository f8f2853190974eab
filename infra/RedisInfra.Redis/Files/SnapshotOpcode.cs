namespace RedisInfra.Redis.Files;

/// <summary>The first bytes of the records in a snapshot (RDB) that aren't keys. The numbers are from rdb.h.</summary>
internal enum SnapshotOpcode
{
    /// <summary>In Valkey. In Redis, this number begins the metadata that a module has added to a key.</summary>
    SlotImport = 0xF3,
    SlotSizes = 0xF4,
    Function = 0xF5,
    ModuleData = 0xF7,
    IdleTime = 0xF8,
    Frequency = 0xF9,
    Field = 0xFA,
    DatabaseSizes = 0xFB,
    ExpiryInMilliseconds = 0xFC,
    ExpiryInSeconds = 0xFD,
    Database = 0xFE,
    End = 0xFF,
}
