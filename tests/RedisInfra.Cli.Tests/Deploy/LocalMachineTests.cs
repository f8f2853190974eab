using RedisInfra.Cli.Deploy;

namespace RedisInfra.Cli.Tests.Deploy;

public sealed class LocalMachineTests : IDisposable
{
    private readonly string _home = Directory.CreateTempSubdirectory("probe").FullName;

    public void Dispose() => Directory.Delete(_home, recursive: true);

    [Theory]
    [InlineData(null, false)]
    [InlineData(" ", false)]
    [InlineData("/lab/kubeconfig", false)]
    [InlineData("/lab/../lab/kubeconfig", false)]
    [InlineData("/home/me/prod", true)]
    [InlineData("/lab/kubeconfig:/home/me/prod", true)]
    public void HasOwn_ByVariable_IsAnyButTheLabs(string? asked, bool expected) =>
        Assert.Equal(expected, LocalMachine.HasOwn(asked, _home, "/lab/kubeconfig"));

    [Fact]
    public void HasOwn_KubectlsOwnFileIsThere_IsTrue()
    {
        Directory.CreateDirectory(Path.Combine(_home, ".kube"));
        File.WriteAllText(Path.Combine(_home, ".kube", "config"), "");
        Assert.True(LocalMachine.HasOwn(null, _home, "/lab/kubeconfig"));
        Assert.False(LocalMachine.HasOwn("/lab/kubeconfig", _home, "/lab/kubeconfig"));
    }
}
