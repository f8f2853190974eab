using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Admin.Tests.Resp;

public sealed class TlsSettingsTests
{
    private static readonly DateTimeOffset s_start = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(-1, "its certificate isn't valid until 2026-03-01 12:00:00 UTC")]
    [InlineData(1, null)]
    [InlineData(6, "the certificate of its CA expired on 2026-03-06 12:00:00 UTC")]
    [InlineData(11, "its certificate expired on 2026-03-11 12:00:00 UTC")]
    public void DescribeValidity_OnADay_NamesTheCertificateAndTheDate(int day, string? expected)
    {
        using var server = Create(days: 10);
        using var ca = Create(days: 5);

        Assert.Equal(expected, TlsSettings.DescribeValidity([server, ca], s_start.AddDays(day)));
    }

    private static X509Certificate2 Create(int days)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=test", key, HashAlgorithmName.SHA256);
        return request.CreateSelfSigned(s_start, s_start.AddDays(days));
    }
}
