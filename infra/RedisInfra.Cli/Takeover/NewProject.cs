using RedisInfra.Cli.Engine;
using RedisInfra.Cli.Options;

namespace RedisInfra.Cli.Takeover;

/// <summary>The project that <c>inspect</c> writes: Pulumi.yaml and one stack file.</summary>
internal sealed record NewProject(string Folder, string Stack)
{
    public string ProjectFile => Path.Combine(Folder, "Pulumi.yaml");

    public string StackFile => Path.Combine(Folder, $"Pulumi.{Stack}.yaml");

    public void Check(Findings findings)
    {
        if (Stack == "" || !Stack.All(letter => char.IsAsciiLetterOrDigit(letter) || letter is '-' or '_' or '.'))
        {
            findings.Invalid(
                "--stack", $"\"{Stack}\" isn't the name of a stack.",
                "Use only letters, digits, hyphens, underscores and periods.");
        }

        foreach (var file in new[] { ProjectFile, StackFile }.Where(Path.Exists))
        {
            findings.Invalid(
                "--out", $"{file} exists already.",
                "Name a new folder. For an existing project, leave this option out, and copy what is printed.");
        }
    }

    /// <exception cref="IOException">One of the files exists.</exception>
    public void Write(string name, string stackFile)
    {
        Directory.CreateDirectory(Folder);
        // Naming the program lets plain pulumi run the project, too.
        Create(ProjectFile, $"name: {name}\nruntime: {{ name: dotnet, options: {{ binary: {Programs.Stacks} }} }}\n");
        Create(StackFile, stackFile);
    }

    private static void Create(string path, string text)
    {
        using var writer = new StreamWriter(new FileStream(path, FileMode.CreateNew));
        writer.Write(text);
    }
}
