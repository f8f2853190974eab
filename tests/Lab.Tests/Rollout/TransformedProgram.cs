using Pulumi;
using Pulumi.Kubernetes.Types.Inputs.Apps.V1;
using Pulumi.Kubernetes.Types.Inputs.Core.V1;
using RedisInfra.Stacks;

namespace Lab.Tests.Rollout;

/// <summary>
/// The program of the stack files, with a transformation that adds a toleration to the pods of all StatefulSets, as a
/// company's own program might.
/// </summary>
internal static class TransformedProgram
{
    /// <summary>The environment variable with the key of the taint. Without it, nothing is transformed.</summary>
    public const string Variable = "TEST_TEAM_TAINT";

    public static Task<int> RunAsync() =>
        Deployment.RunAsync(RedisProgram.DeclareAsync, new StackOptions { ResourceTransformations = { Tolerate } });

    /// <summary>Makes the project run this program.</summary>
    public static async Task UseInAsync(CliProject project)
    {
        var file = Path.Combine(project.Folder, "Pulumi.yaml");
        var binary = typeof(TransformedProgram).Assembly.Location;
        var runtime = $"runtime: {{ name: dotnet, options: {{ binary: '{binary}' }} }}";
        await File.WriteAllTextAsync(file, (await File.ReadAllTextAsync(file)).Replace("runtime: dotnet", runtime));
    }

    /// <summary>It changes copies, so our other resources get the original template, as with a transform.</summary>
    private static ResourceTransformationResult? Tolerate(ResourceTransformationArgs child)
    {
        if (child.Args is not StatefulSetArgs set || Environment.GetEnvironmentVariable(Variable) is not { } team)
            return null;

        set.Spec = Change(set.Spec!, spec => spec.Template = Change(spec.Template, template =>
            template.Spec = Change(template.Spec!, pod =>
                pod.Tolerations = new TolerationArgs { Key = team, Operator = "Exists" })));
        return new ResourceTransformationResult(set, child.Options);
    }

    private static Output<T> Change<T>(Input<T> input, Action<T> change)
        where T : ResourceArgs => input.Apply(known =>
        {
            var copy = RedisInfra.Components.Inputs.Copy(known);
            change(copy);
            return copy;
        });
}
