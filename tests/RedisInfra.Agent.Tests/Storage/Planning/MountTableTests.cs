using RedisInfra.Agent.Storage.Planning;

namespace RedisInfra.Agent.Tests.Storage.Planning;

public sealed class MountTableTests
{
    [Theory]
    [InlineData("nfs.example:/export/cache-0 /data nfs4 rw,hard 0 0", true)]
    [InlineData("10.0.0.1:6789:/volumes /data ceph rw 0 0", true)]
    [InlineData("/dev/sdb /data ext4 rw 0 0", false)]
    [InlineData("/dev/sdb /data xfs rw 0 0\nnfs.example:/export /data nfs rw 0 0", true)]
    [InlineData("/dev/sdb /data xfs rw 0 0\nnfs.example:/export /data2 nfs rw 0 0", false)]
    public void IsShared_UnlessTheFileSystemIsKnownToBeLocal(string mounts, bool expected) =>
        Assert.Equal(expected, MountTable.IsShared($"overlay / overlay rw 0 0\n{mounts}\n", "/data"));
}
