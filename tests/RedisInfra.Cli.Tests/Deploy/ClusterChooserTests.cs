using Moq;
using RedisInfra.Cli.Deploy;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Errors;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Cli.Tests.Deploy;

public class ClusterChooserTests
{
    private readonly List<string> _told = [];
    private readonly Mock<ILocalMachine> _machine = new();

    public ClusterChooserTests()
    {
        Answers("mine");
        _machine.Setup(machine => machine.CanUseLab).Returns(true);
        _machine.Setup(machine => machine.LabKubeconfig).Returns("/lab/kubeconfig");
        _machine.Setup(machine => machine.StartLabAsync(It.IsAny<Action<string>>(), default)).ReturnsAsync(true);
        _machine.Setup(machine => machine.UseLab()).Callback(() => Answers("lab"));
    }

    /// <summary>The calls that reach a cluster, change the machine or ask the user, in their order.</summary>
    private IEnumerable<string> Calls => _machine.Invocations.Select(call => call.Method.Name switch
    {
        nameof(ILocalMachine.ReachAsync) => $"reach {((KubeTarget)call.Arguments[0]!).Context ?? "current"}",
        nameof(ILocalMachine.StartLabAsync) => "start lab",
        nameof(ILocalMachine.UseLab) => "use lab",
        nameof(ILocalMachine.AskAsync) => "ask",
        _ => null,
    }).OfType<string>();

    [Fact]
    public async Task Ensure_ClusterAnswers_IsTakenWithoutAWord()
    {
        var context = await EnsureAsync(Up());
        Assert.Equal("mine", context?.Name);
        Assert.Equal(["reach current"], Calls);
        Assert.Empty(_told);
    }

    [Fact]
    public async Task Ensure_NamedContextUnknown_IsRefusedAndNoLabIsTried()
    {
        Refuses("RI4003");
        LabIsUp();
        var refused = await Assert.ThrowsAsync<DiagnosticException>(
            () => EnsureAsync(Up(context: "prod", yes: true)));
        Assert.Equal("RI4003", Assert.Single(refused.Diagnostics).Code);
        Assert.Equal(["reach prod"], Calls);
    }

    [Theory]
    [InlineData("up")]
    [InlineData("destroy")]
    [InlineData("refresh")]
    public async Task Ensure_NamedClusterUnreachable_IsRefused(string operation)
    {
        Refuses("RI4005");
        LabIsUp();
        await Assert.ThrowsAsync<DiagnosticException>(
            () => EnsureAsync(Up(context: "prod", yes: true) with { Operation = operation }));
        Assert.Equal(["reach prod"], Calls);
    }

    [Fact]
    public async Task Ensure_NamedClusterUnreachableInPreview_GoesOnWithoutIt()
    {
        Refuses("RI4005");
        Assert.Null(await EnsureAsync(Up(context: "prod") with { Operation = "preview" }));
        Assert.Contains("unknown until deployed", Assert.Single(_told));
    }

    [Fact]
    public async Task Ensure_AClusterThatMayBeForgotten_OnlyDestroyGoesOnWithoutIt()
    {
        Refuses("RI4005");
        LabIsUp();
        var request = Up(context: "prod", yes: true) with { ForgetsUnreachable = true };

        await Assert.ThrowsAsync<DiagnosticException>(() => EnsureAsync(request));
        Assert.Null(await EnsureAsync(request with { Operation = "destroy" }));
        Assert.Equal(["reach prod", "reach prod"], Calls);
    }

    [Fact]
    public async Task Ensure_WrongContextInPreview_IsRefused()
    {
        Refuses("RI4003");
        await Assert.ThrowsAsync<DiagnosticException>(
            () => EnsureAsync(Up(context: "prod") with { Operation = "preview" }));
    }

    [Theory]
    [InlineData("up", "RI4005")]
    [InlineData("destroy", "RI4005")]
    [InlineData("status", "RI4006")]
    [InlineData("preview", "RI4006")]
    [InlineData("up", "RI4002")]
    public async Task Ensure_ConfiguredClusterUnusable_IsRefusedAndNoLabIsTried(string operation, string code)
    {
        Refuses(code);
        _machine.Setup(machine => machine.HasKubeconfig).Returns(true);
        LabIsUp();
        var refused = await Assert.ThrowsAsync<DiagnosticException>(
            () => EnsureAsync(Up(yes: true) with { Operation = operation }));
        Assert.Equal([code, "RI6024"], refused.Diagnostics.Select(d => d.Code));
        Assert.Contains("KUBECONFIG=/lab/kubeconfig", refused.Message);
        Assert.Equal(["reach current"], Calls);
    }

    [Fact]
    public async Task Ensure_ConfiguredClusterUnreachableInPreview_GoesOnWithoutIt()
    {
        Refuses("RI4005");
        _machine.Setup(machine => machine.HasKubeconfig).Returns(true);
        LabIsUp();
        Assert.Null(await EnsureAsync(Up() with { Operation = "preview" }));
        Assert.Contains("unknown until deployed", Assert.Single(_told));
        Assert.Equal(["reach current"], Calls);
    }

    [Fact]
    public async Task Ensure_KubeconfigWithoutACurrentContext_UsesTheLab()
    {
        Refuses("RI4003");
        _machine.Setup(machine => machine.HasKubeconfig).Returns(true);
        LabIsUp();
        Assert.Equal("lab", (await EnsureAsync(Up()))?.Name);
    }

    [Fact]
    public async Task Ensure_NothingAnswersAndLabRuns_UsesTheLab()
    {
        Refuses("RI4002");
        LabIsUp();
        Assert.Equal("lab", (await EnsureAsync(Up()))?.Name);
        Assert.Equal(["reach current", "use lab", "reach current"], Calls);
    }

    [Fact]
    public async Task Ensure_NothingAnswersAndYes_MakesTheLab()
    {
        Refuses("RI4002");
        var context = await EnsureAsync(Up(yes: true));
        Assert.Equal("lab", context?.Name);
        Assert.Equal(["reach current", "start lab", "use lab", "reach current"], Calls);
    }

    [Fact]
    public async Task Ensure_NothingAnswersTheInstalledTool_OffersNoLab()
    {
        Refuses("RI4002");
        LabIsUp();
        _machine.Setup(machine => machine.CanUseLab).Returns(false);
        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => EnsureAsync(Up() with { Yes = true }));
        Assert.Equal(["RI4002"], refused.Diagnostics.Select(d => d.Code));
    }

    [Theory]
    [InlineData(true, "reach current, ask, start lab, use lab, reach current")]
    [InlineData(false, "reach current, ask")]
    public async Task Ensure_NothingAnswersOnATerminal_Asks(bool agrees, string calls)
    {
        Refuses("RI4002");
        _machine.Setup(machine => machine.AskAsync(It.IsAny<string>(), default)).ReturnsAsync(agrees);
        var ensured = EnsureAsync(Up() with { MayAsk = true });
        if (!agrees)
        {
            var refused = await Assert.ThrowsAsync<DiagnosticException>(() => ensured);
            Assert.Equal(["RI4002", "RI6046"], refused.Diagnostics.Select(d => d.Code));
        }

        await Task.WhenAny(ensured);
        Assert.Equal(calls, string.Join(", ", Calls));
    }

    [Fact]
    public async Task Ensure_NothingAnswersAndNobodyThere_IsRefused()
    {
        Refuses("RI4002");
        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => EnsureAsync(Up()));
        Assert.Equal(["RI4002", "RI6046"], refused.Diagnostics.Select(d => d.Code));
        Assert.Equal(["reach current"], Calls);
    }

    [Fact]
    public async Task Ensure_LabImpossible_SaysWhyAndStartsNothing()
    {
        Refuses("RI4002");
        _machine.Setup(machine => machine.FindLabObstacleAsync(default))
            .ReturnsAsync(LabErrors.UnfitMachine.At("lab", "The lab needs root."));
        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => EnsureAsync(Up(yes: true)));
        Assert.Equal("RI6001", refused.Diagnostics[^1].Code);
        Assert.Contains("needs root", refused.Message);
        Assert.Equal(["reach current"], Calls);
    }

    [Fact]
    public async Task Ensure_LabDoesNotComeUp_IsRefused()
    {
        Refuses("RI4002");
        _machine.Setup(machine => machine.StartLabAsync(It.IsAny<Action<string>>(), default)).ReturnsAsync(false);
        var refused = await Assert.ThrowsAsync<DiagnosticException>(() => EnsureAsync(Up(yes: true)));
        Assert.Equal("RI6006", Assert.Single(refused.Diagnostics).Code);
    }

    [Fact]
    public async Task Ensure_PreviewWithoutAnyCluster_MakesNoLab()
    {
        Refuses("RI4002");
        Assert.Null(await EnsureAsync(Up(yes: true) with { Operation = "preview" }));
        Assert.Equal(["reach current"], Calls);
    }

    [Theory]
    [InlineData("lab", "https://127.0.0.1:6443")]
    [InlineData("kind-kind", "https://[::1]:40123")]
    [InlineData("k3d-k3s-default", "https://0.0.0.0:40123")]
    [InlineData("minikube", "https://192.168.49.2:8443")]
    [InlineData("docker-desktop", "https://kubernetes.docker.internal:6443")]
    public async Task Ensure_DevStackOnALocalCluster_GoesAhead(string context, string server)
    {
        CurrentContextIs(context, server);
        Assert.NotNull(await EnsureAsync(Up() with { IsDevStackOfClone = true }));
    }

    [Theory]
    [InlineData("prod", "https://prod.example.com")]
    [InlineData("prod", "https://127.0.0.1:6443")]
    [InlineData("lab", "https://10.1.2.3")]
    [InlineData("kind-of-prod", "https://prod.example.com")]
    public async Task Ensure_DevStackOnAnotherCluster_IsRefusedWithoutConnecting(string context, string server)
    {
        CurrentContextIs(context, server);
        var refused = await Assert.ThrowsAsync<DiagnosticException>(
            () => EnsureAsync(Up(yes: true) with { IsDevStackOfClone = true }));
        Assert.Contains($"config set kubernetes:context {context} ", refused.Message);
        Assert.Empty(Calls);
    }

    [Theory]
    [InlineData(true, "prod")]
    [InlineData(false, null)]
    public async Task Ensure_NamedContextOrAUsersStack_MayBeRemote(bool isDevStack, string? named)
    {
        CurrentContextIs("prod", "https://prod.example.com");
        Assert.NotNull(await EnsureAsync(Up(named) with { IsDevStackOfClone = isDevStack }));
    }

    private void CurrentContextIs(string name, string server) =>
        _machine.Setup(machine => machine.FindCurrentContextAsync(default))
            .ReturnsAsync(new KubeContext(name, "default", server));

    private void Answers(string context) =>
        _machine.Setup(machine => machine.ReachAsync(It.IsAny<KubeTarget>(), default))
            .ReturnsAsync(new KubeContext(context, "default", $"https://{context}"));

    private void Refuses(string code) =>
        _machine.Setup(machine => machine.ReachAsync(It.IsAny<KubeTarget>(), default))
            .ThrowsAsync(new DiagnosticException(new DiagnosticDescriptor(code, "No.", "", "").At("context")));

    private void LabIsUp() => _machine.Setup(machine => machine.IsLabUpAsync(default)).ReturnsAsync(true);

    private Task<KubeContext?> EnsureAsync(ClusterRequest request) =>
        new ClusterChooser(_machine.Object).EnsureAsync(request, CancellationToken.None);

    private ClusterRequest Up(string? context = null, bool yes = false) =>
        new("up", null, context, yes, MayAsk: false, _told.Add);
}
