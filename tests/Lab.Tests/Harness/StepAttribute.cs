using Xunit.Abstractions;
using Xunit.Sdk;

namespace Lab.Tests.Harness;

/// <summary>A test in a <see cref="Journey"/>. If it fails, the journey's deployment is deleted.</summary>
[AttributeUsage(AttributeTargets.Method)]
[XunitTestCaseDiscoverer("Lab.Tests.Harness.StepAttribute+Discoverer", "Lab.Tests")]
public class StepAttribute : LabFactAttribute
{
    public sealed class Discoverer(IMessageSink sink) : FactDiscoverer(sink)
    {
        protected override IXunitTestCase CreateTestCase(
            ITestFrameworkDiscoveryOptions discoveryOptions, ITestMethod testMethod, IAttributeInfo factAttribute) =>
            new Case(DiagnosticMessageSink, testMethod);
    }

    public sealed class Case : XunitTestCase
    {
        [Obsolete("Only xUnit's deserializer calls this.")]
        public Case()
        {
        }

        public Case(IMessageSink sink, ITestMethod method)
            : base(sink, TestMethodDisplay.ClassAndMethod, TestMethodDisplayOptions.None, method)
        {
        }

        public override async Task<RunSummary> RunAsync(
            IMessageSink diagnosticMessageSink, IMessageBus messageBus, object[] constructorArguments,
            ExceptionAggregator aggregator, CancellationTokenSource cancellationTokenSource)
        {
            var summary = await base.RunAsync(
                diagnosticMessageSink, messageBus, constructorArguments, aggregator, cancellationTokenSource);
            if (summary.Failed > 0)
                await constructorArguments.OfType<Journey.State>().Single().DisposeAsync();
            return summary;
        }
    }
}
