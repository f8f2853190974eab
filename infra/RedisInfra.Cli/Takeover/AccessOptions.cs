using System.CommandLine;
using System.Security.Cryptography.X509Certificates;
using RedisInfra.Admin.Servers;
using RedisInfra.Cli.Options;
using RedisInfra.Redis.Resp;

namespace RedisInfra.Cli.Takeover;

/// <summary>The options for logging in to servers.</summary>
internal sealed class AccessOptions
{
    private readonly Option<string?> _user = new("--user") { Description = "The ACL user. Default: the default user." };

    private readonly Option<string?> _password = new("--password")
    {
        Description = "The password. Other users of this machine can read arguments, so rather use the variable "
            + "REDISINFRA_PASSWORD (or redis-cli's REDISCLI_AUTH), or a file (--password-file).",
    };

    private readonly Option<string?> _passwordFile = new("--password-file")
    {
        Description = "A file whose first line is the password.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _tls = new("--tls") { Description = "Use TLS." };

    private readonly Option<string?> _ca = new("--ca")
    {
        Description = "A PEM file with the only CA to trust. Default: the system's CAs.",
        HelpName = "FILE",
    };

    private readonly Option<bool> _skipNameCheck = new("--skip-name-check")
    {
        Description = "Accept certificates that name another host; their CA is still checked.",
    };

    public void AddTo(Command command)
    {
        Option[] options = [_user, _password, _passwordFile, _tls, _ca, _skipNameCheck];
        foreach (var option in options)
            command.Add(option);
    }

    public ClusterAccess Read(ParseResult parsed, Findings findings)
    {
        var access = new ClusterAccess
        {
            User = parsed.GetValue(_user),
            Password = Password(parsed, findings),
            Tls = Tls(parsed, findings),
        };
        if (access is { User: not null, Password: null })
        {
            findings.Invalid(
                "--user", "The user has no password.",
                "Give the password in REDISINFRA_PASSWORD or with --password-file.");
        }

        return access;
    }

    private string? Password(ParseResult parsed, Findings findings)
    {
        var given = parsed.GetValue(_password);
        var file = parsed.GetValue(_passwordFile);
        if (given is not null && file is not null)
        {
            findings.Invalid("--password", "--password-file is set, too.", "Remove one of the two options.");
            return null;
        }

        if (file is not null)
            return ArgumentFile.ReadPassword(_passwordFile, file, findings);

        string[] variables = ["REDISINFRA_PASSWORD", "REDISCLI_AUTH"];
        return given ?? variables.Select(Environment.GetEnvironmentVariable)
            .FirstOrDefault(value => !string.IsNullOrEmpty(value));
    }

    private TlsSettings? Tls(ParseResult parsed, Findings findings)
    {
        var file = parsed.GetValue(_ca);
        if (!parsed.GetValue(_tls))
        {
            if (file is not null || parsed.GetValue(_skipNameCheck))
            {
                var option = file is null ? "--skip-name-check" : "--ca";
                findings.Invalid(option, "This option needs --tls.", "Add --tls, or remove the option.");
            }

            return null;
        }

        var ca = file is null ? null : ArgumentFile.Read(_ca, file, findings);
        if (ca is not null && !IsPem(ca))
        {
            findings.Invalid(
                "--ca", $"{file} has no certificate in PEM format.",
                "Name a file that contains -----BEGIN CERTIFICATE-----.");
        }

        return new TlsSettings { CaCertificate = ca, SkipNameCheck = parsed.GetValue(_skipNameCheck) };
    }

    private static bool IsPem(string text)
    {
        try
        {
            var certificates = new X509Certificate2Collection();
            certificates.ImportFromPem(text);
            return certificates.Count > 0;
        }
        catch (System.Security.Cryptography.CryptographicException)
        {
            return false;
        }
    }
}
