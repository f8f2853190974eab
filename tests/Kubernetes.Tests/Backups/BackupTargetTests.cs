using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using RedisInfra.Contract.Backups.Format;

namespace Kubernetes.Tests.Backups;

/// <summary>A bucket with its own CA, many backups and an odd one, and a registry that is gone.</summary>
[Trait("Category", "Soak")]
public sealed class BackupTargetTests : BackupLab
{
    /// <summary>Their list is several times as long as a part of a line in a container's log.</summary>
    private const int OldBackups = 200;

    [LabFact]
    public async Task S3ServerWithItsOwnCa_AndManyBackups_AreListedAndRestored()
    {
        var (certificate, key) = WriteCertificate();
        await using var s3 = await ServeBucketAsync("--cert", certificate, "--key", key);
        await CreateSecretsAsync();
        var endpoint = Endpoint.Replace("http:", "https:");
        string Bucket(string ca) =>
            $$"""{ s3: { bucket: backups, endpoint: "{{endpoint}}", secret: s3-login{{ca}} } }""";
        void Write(string to, string more = "") => Project.WriteDeployments($$"""
            orders: { topology: standalone, storage: { claims: { size: 100Mi } }, {{Small}},
              backups: { to: {{to}}, {{Never}} }{{more}} }
            """);

        Write(Bucket(""));
        (await Project.UpAsync()).Failed("RI7090", "backups.to.s3.caSecret");
        var trusted = Bucket(", caSecret: s3-ca");
        Write(trusted);
        (await Project.RunAsync("preview")).Succeeded().Says("RI4601", "s3-ca");
        await Project.KubectlAsync("create", "secret", "generic", "s3-ca", $"--from-file=ca.crt={certificate}");
        (await Project.UpAsync()).Succeeded();
        await Project.RedisAsync("orders-0", "SET a 1");
        (await Project.RunAsync("backup", "run")).Succeeded();
        (await Project.RunAsync("backup", "verify")).Succeeded();
        (await Project.RunAsync("backup", "download", "--to", Path.Combine(Export, "copies"))).Succeeded();

        var newest = AddOldBackups(Path.Combine(Export, "backups", "orders"));
        var backups = await ListAsync();
        Assert.Equal(OldBackups + 1, backups.Count);
        Assert.Single(backups, backup => backup!["unreadable"] is not null);

        await Project.RedisAsync("orders-0", "FLUSHALL");
        Write(trusted, $", restore: {{ from: {trusted}, backup: {newest}, image: 'nowhere.invalid/rclone:1' }}");
        (await Project.RunAsync("preview")).Succeeded().Says("RI7091", "restore.image");
        Write(trusted, $", restore: {{ from: {trusted}, backup: {newest} }}");
        (await Project.UpAsync()).Succeeded();
        Assert.Equal("1", await Project.RedisAsync("orders-0", "GET a"));
    }

    /// <summary>Copies the manifest of the only backup into older folders. The first copy is damaged.</summary>
    /// <returns>The id of that backup.</returns>
    private static string AddOldBackups(string folder)
    {
        var original = Directory.GetFiles(folder, BackupManifest.FileName, SearchOption.AllDirectories).Single();
        var manifest = BackupJson.Read<BackupManifest>(File.ReadAllText(original))!;
        foreach (var hours in Enumerable.Range(1, OldBackups))
        {
            var time = manifest.Time.AddHours(-hours);
            var copy = Directory.CreateDirectory(Path.Combine(folder, StoredBackup.NewId(time, Guid.NewGuid())));
            var older = manifest with { Time = time, Sequence = time.ToUnixTimeMilliseconds() };
            var text = BackupJson.Write(hours == 1 ? older with { Files = [null!] } : older);
            File.WriteAllText(Path.Combine(copy.FullName, BackupManifest.FileName), text);
        }

        return Path.GetFileName(Path.GetDirectoryName(original))!;
    }

    /// <summary>A certificate for the S3 server, which is its own CA.</summary>
    /// <returns>The paths of the certificate and of its key.</returns>
    private (string Certificate, string Key) WriteCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=s3", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Parse(Node));
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(true, false, 0, true));
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));

        var (certificateFile, keyFile) = (Path.Combine(Export, "s3.crt"), Path.Combine(Export, "s3.key"));
        File.WriteAllText(certificateFile, certificate.ExportCertificatePem());
        File.WriteAllText(keyFile, key.ExportPkcs8PrivateKeyPem());
        return (certificateFile, keyFile);
    }
}
