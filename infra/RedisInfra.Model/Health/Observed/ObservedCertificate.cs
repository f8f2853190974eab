namespace RedisInfra.Model.Health.Observed;

/// <summary>The validity of a certificate in a Secret.</summary>
/// <param name="Key">Its key in the Secret: "tls.crt" or "ca.crt".</param>
public sealed record ObservedCertificate(string Secret, string Key, DateTimeOffset NotBefore, DateTimeOffset NotAfter);
