using System.Collections.Immutable;
using Pulumi.Hosting;
using Pulumi.Testing;

namespace Pulumi;

public sealed partial class Deployment
{
    public static Task<ImmutableArray<Resource>> TestAsync<TStack>(IMocks mocks, TestOptions? options = null)
        where TStack : Stack, new() => TestAsync(mocks, options, () => RegisterOutputsOf(new TStack()));

    public static async Task<ImmutableArray<Resource>> TestAsync(
        IMocks testMocks, TestOptions testOptions, Action createResources)
    {
        var (resources, _) = await TestAsync(testMocks, testOptions, () =>
        {
            createResources();
            return Task.FromResult<IDictionary<string, object?>>(new Dictionary<string, object?>());
        }).ConfigureAwait(false);
        return resources;
    }

    public static async Task<ImmutableArray<Resource>> TestAsync(
        IMocks testMocks, TestOptions testOptions, Func<Task> createResources)
    {
        var (resources, _) = await TestAsync(testMocks, testOptions, async () =>
        {
            await createResources().ConfigureAwait(false);
            return (IDictionary<string, object?>)new Dictionary<string, object?>();
        }).ConfigureAwait(false);
        return resources;
    }

    public static Task<(ImmutableArray<Resource> Resources, IDictionary<string, object?> Outputs)> TestAsync(
        IMocks testMocks, TestOptions testOptions, Func<IDictionary<string, object?>> createResources) =>
        TestAsync(testMocks, testOptions, () => Task.FromResult(createResources()));

    public static async Task<(ImmutableArray<Resource> Resources, IDictionary<string, object?> Outputs)> TestAsync(
        IMocks testMocks, TestOptions testOptions, Func<Task<IDictionary<string, object?>>> createResources)
    {
        IDictionary<string, object?> outputs = new Dictionary<string, object?>();
        var resources = await TestAsync(testMocks, testOptions, () =>
        {
            var stack = RegisterOutputsOf(new TestStack());
            InternalInstance.Tasks.Add(CreateAsync());
            return stack;
        }).ConfigureAwait(false);
        return ([.. resources.Where(resource => resource is not TestStack)], outputs);

        async Task CreateAsync() => outputs = await createResources().ConfigureAwait(false);
    }

    private static async Task<ImmutableArray<Resource>> TestAsync(
        IMocks mocks, TestOptions? options, Func<Stack> create)
    {
        var monitor = new MockMonitor(mocks);
        var deployment = Start(new(
            options?.OrganizationName ?? "organization", options?.ProjectName ?? "project",
            options?.StackName ?? "stack", options?.IsPreview ?? true, options?.RootDirectory ?? "",
            HostContext.ReadConfig(), HostContext.ReadSecretKeys(), monitor));
        await deployment.RunAsync(create).ConfigureAwait(false);
        return monitor.Errors switch
        {
            [] => deployment.Registered,
            [var error] => throw new RunException(error),
            var errors => throw new AggregateException(errors.Select(error => new RunException(error))),
        };
    }
}
