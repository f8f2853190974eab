using RedisInfra.Agent.Errors;
using RedisInfra.Agent.Pods;
using RedisInfra.Contract.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Agent.Adapters;

/// <summary>Creates a server's folder on an NFS export. If the folder isn't writable, it reports why.</summary>
internal static class NfsFolder
{
    /// <param name="mount">Where the export is mounted.</param>
    /// <param name="folder">The folder; "" if the server has the whole export.</param>
    /// <param name="location">The export in messages.</param>
    /// <returns>The exit code. Kubernetes shows the output as the reason.</returns>
    public static int Create(string mount, string folder, string location)
    {
        try
        {
            WriteTestFile(folder == "" ? mount : Directory.CreateDirectory(Path.Combine(mount, folder)).FullName);
            return 0;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            location = folder == "" ? location : $"{location.TrimEnd('/')}/{folder}";
            if (ErrorNumbers.IsVolumeFull(exception))
            {
                Console.Error.WriteLine(
                    AgentErrors.ExportFull.At(location, $"The export is full ({exception.Message})."));

                // The server starts anyway, so that the data can be read.
                return 0;
            }

            Console.Error.WriteLine(NotWritable(location, exception));
            return 1;
        }
    }

    /// <summary>Writes a file through to the NFS server, and deletes it again.</summary>
    public static void WriteTestFile(string folder)
    {
        var probe = Path.Combine(folder, $".redisinfra-{Guid.NewGuid():N}");
        using var file = File.Create(probe, 1, FileOptions.DeleteOnClose);
        file.WriteByte(1);
        file.Flush(flushToDisk: true);
    }

    private static Diagnostic NotWritable(string location, Exception exception)
    {
        if (exception.HResult == ErrorNumbers.ReadOnlyFileSystem)
        {
            return SharedErrors.ExportNotWritable.At(
                location, "The export is read-only.", remedy: "Export the folder with rw on the NFS server.");
        }

        return SharedErrors.ExportNotWritable.At(
            location, $"User {SystemCalls.UserId} can't write to this folder ({exception.Message}).",
            remedy: "On the NFS server, make this user the owner of the folder, or let the export squash all users to "
                + "its owner.");
    }
}
