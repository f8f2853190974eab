using RedisInfra.Cli.Engine;

namespace RedisInfra.Cli.Takeover;

/// <summary>
/// Edits a deployment's entry with the Pulumi CLI. The CLI works on a copy, which then replaces the stack file in one
/// step: a file that had lost passwordSecret and had no password yet would make the next update generate a password.
/// </summary>
internal sealed class StackFileEditor(Stack stack, string name)
{
    /// <summary>Replaces passwordSecret with the encrypted password.</summary>
    public Task SetPasswordAsync(string password, CancellationToken cancellationToken) => EditAsync(async draft =>
    {
        await AddSaltAsync(draft, cancellationToken);
        await RunAsync(draft, ["set", "--secret", PathOf("password")], password, cancellationToken);
        if (password.Length < Proposal.StrongPassword)
            await RunAsync(draft, ["set", "--plaintext", PathOf("allowWeakPasswords"), "true"], "", cancellationToken);
        await RunAsync(draft, ["rm", PathOf("passwordSecret")], "", cancellationToken);
    });

    public Task RemoveTakeoverAsync(CancellationToken cancellationToken) =>
        EditAsync(draft => RunAsync(draft, ["rm", PathOf("takeover")], "", cancellationToken));

    private string PathOf(string key) => StackEntry.PathOf(name, key);

    private async Task EditAsync(Func<string, Task> edit)
    {
        var path = stack.Project.FileOf(stack.Name);
        var file = File.ResolveLinkTarget(path, returnFinalTarget: true)?.FullName ?? path;
        var draft = Path.Combine(Path.GetDirectoryName(file)!, $".draft-{Path.GetFileName(file)}");
        File.Copy(file, draft, overwrite: true);
        try
        {
            await edit(draft);
            File.Move(draft, file, overwrite: true);
        }
        finally
        {
            File.Delete(draft);
        }
    }

    /// <summary>The salt may only be in the state so far: docs/adr/0006-passphrase.md.</summary>
    private async Task AddSaltAsync(string draft, CancellationToken cancellationToken)
    {
        var settings = YamlFile.Read(draft);
        if ((settings.At("encryptionsalt") ?? settings.At("secretsprovider")) is not null)
            return;
        var state = await stack.ReadAsync(mayCreate: false, [], cancellationToken);
        if ((string?)state["deployment"]?["secrets_providers"]?["state"]?["salt"] is { } salt)
            await File.AppendAllTextAsync(draft, $"\nencryptionsalt: {salt}\n", cancellationToken);
    }

    private async Task RunAsync(string draft, string[] arguments, string input, CancellationToken cancellationToken)
    {
        var result = await stack.Cli.SendAsync(
            ["config", .. arguments, "--path", "--config-file", draft, .. stack.Option], input, cancellationToken);
        result.Required($"config {arguments[0]}");
    }
}
