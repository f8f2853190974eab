using RedisInfra.Contract.Backups.Format;
using RedisInfra.Provider.Security;

namespace Lab.Tests.Backups;

/// <summary>An S3 server that the lab's pods can reach. It has its own CA, and the bucket "backups".</summary>
internal sealed class LabBucket : IAsyncDisposable
{
    /// <summary>Both the id of the access key and its secret.</summary>
    public const string Login = "test";

    private const string Host = "10.250.0.2";

    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("redisinfra-s3-");
    private readonly string _address = $"{Host}:{Random.Shared.Next(20000, 29000)}";
    private CliRun? _server;

    /// <summary>The bucket in a stack file.</summary>
    public string Target =>
        $"{{ s3: {{ bucket: backups, endpoint: 'https://{_address}', secretName: s3-login, caSecretName: s3-ca }} }}";

    /// <summary>The folder on this machine with the backups of the deployment "orders".</summary>
    public string Folder => $"{_root}/backups/orders";

    /// <summary>The ids of those backups, oldest first.</summary>
    public List<string> Ids =>
    [
        .. new DirectoryInfo(Folder).GetFiles(BackupManifest.FileName, SearchOption.AllDirectories)
            .Select(manifest => manifest.Directory!.Name).Order(StringComparer.Ordinal),
    ];

    public async Task StartAsync()
    {
        var now = TimeProvider.System.GetUtcNow();
        var ca = CertificateMaker.CreateCa("Storage", now, TimeSpan.FromDays(2));
        var server = CertificateMaker.CreateServer(ca, [Host], now, TimeSpan.FromDays(1));
        await File.WriteAllTextAsync($"{_root}/ca.crt", ca.Certificate);
        await File.WriteAllTextAsync($"{_root}/tls.crt", server.Certificate);
        await File.WriteAllTextAsync($"{_root}/tls.key", server.PrivateKey);
        _root.CreateSubdirectory("backups");
        _server = new CliRun(
            "nsenter",
            [
                "--net=/run/netns/k8s", await Rclone.FindAsync(CancellationToken.None), "serve", "s3", _root.FullName,
                "--addr", _address, "--auth-key", $"{Login},{Login}", "--dir-cache-time", S3Server.CacheTime,
                "--cert", $"{_root}/tls.crt", "--key", $"{_root}/tls.key",
            ],
            new Dictionary<string, string?>());
        await _server.WaitForAsync(_address, Poll.Healing);
    }

    public Task CreateCaSecretAsync(CliProject project) =>
        project.KubectlAsync("create", "secret", "generic", "s3-ca", $"--from-file={_root}/ca.crt");

    public async ValueTask DisposeAsync()
    {
        if (_server is not null)
            await _server.DisposeAsync();
        _root.Delete(recursive: true);
    }
}
