namespace RedisInfra.Agent;

/// <summary>Creates a server's folder on an NFS export, and says in one sentence why it isn't writable.</summary>
internal static class NfsFolder
{
    /// <param name="mount">Where the export is mounted.</param>
    /// <param name="folder">The folder; "" if the server has the whole export.</param>
    /// <param name="place">The export in messages.</param>
    /// <returns>The exit code. Kubernetes shows the output as the reason.</returns>
    public static int Create(string mount, string folder, string place)
    {
        try
        {
            var own = folder == "" ? mount : Directory.CreateDirectory(Path.Combine(mount, folder)).FullName;
            var probe = Path.Combine(own, $".redisinfra-{Guid.NewGuid():N}");
            using var file = File.Create(probe, 1, FileOptions.DeleteOnClose);
            file.WriteByte(1);
            file.Flush(flushToDisk: true);
            return 0;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            place = folder == "" ? place : $"{place.TrimEnd('/')}/{folder}";
            var (code, message) = exception.HResult switch
            {
                ErrorNumbers.ReadOnlyFileSystem =>
                    (1, $"RI2612 {place} is read-only. Export it with rw on the NFS server."),
                // The server starts anyway, so that the data can be read.
                _ when ErrorNumbers.IsVolumeFull(exception) =>
                    (0, $"RI2613 {place} is full ({exception.Message}). Free some space on the NFS server."),
                _ => (1, $"RI2611 user {SystemCalls.UserId} cannot write to {place} ({exception.Message}). Make that"
                    + " user its owner on the NFS server, or let the export squash all users to its owner."),
            };
            Console.Error.WriteLine(message);
            return code;
        }
    }
}
