using System.Collections.Immutable;
using System.Text;
using System.Text.Json.Nodes;
using Pulumi;
using Pulumi.Experimental;
using Pulumi.Experimental.Provider;
using RedisInfra.Contract.Pods;
using RedisInfra.Kubernetes;
using RedisInfra.Model.Security;
using RedisInfra.Provider.Security;
using RedisInfra.Provider.Shared;
using RedisInfra.Redis.Diagnostics;

namespace RedisInfra.Provider.Tests.Security;

/// <summary>New users and passwords reach running pods in steps, and each step waits for the pods.</summary>
public sealed partial class CredentialsTests
{
    private const string Secret = "cache-access";

    /// <summary>The contents on the way from password 1 to 2: what servers accept, and what a proxy uses.</summary>
    private static readonly string[] s_steps = ["#1 #2, 1", "#1 #2, 2", "#2, 2"];
    private static readonly Urn s_urn = new("urn:pulumi:dev::redis::redisinfra:index:Credentials::cache-access");
    private readonly FakeEngine _engine = new();
    private readonly FakeKubernetes _cluster = new();
    private readonly RedisInfraProvider _provider;

    /// <summary>What each pod was asked, with the content of the Secret at that time.</summary>
    private readonly List<string> _asked = [];

    public CredentialsTests()
    {
        _provider = _cluster.Provider(_engine, new HastyTime());
        _cluster.Agent = Answer;
    }

    [Fact]
    public async Task Update_NewPassword_EachStepReachesAllPodsBeforeTheNext()
    {
        await CreateAsync("1");
        Run("cache-0", "cache-1");

        await UpdateAsync("1", "2");

        Assert.Equal(
            from step in s_steps from pod in new[] { "cache-0", "cache-1" } select $"{pod}: {step}", _asked);
        Assert.Empty(Warnings);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Update_KilledAfterAStep_ContinuesFromThere(int step)
    {
        await KilledAsync(step);

        await UpdateAsync("1", "2");

        // Nobody knows whether the pods have confirmed the content that was reached.
        Assert.Equal(s_steps[step..].Select(content => $"cache-0: {content}"), _asked);
    }

    /// <summary>The engine has no difference to see: the inputs are those of the last update that succeeded.</summary>
    [Theory]
    [InlineData(0, "#2 #1, 1")]
    [InlineData(1, "#2 #1, 2", "#2 #1, 1")]
    [InlineData(2, "#2 #1, 2", "#2 #1, 1")]
    public async Task Update_RevertedHalfWay_RefusesTheNewPasswordAgain(int step, params string[] contents)
    {
        await KilledAsync(step);
        Assert.True(await DiffersAsync("1"));

        await UpdateAsync("1", "1");

        Assert.Equal([.. contents.Append("#1, 1").Select(content => $"cache-0: {content}")], _asked);
        Assert.False(await DiffersAsync("1"));
    }

    /// <summary>Its proxies also log in to shards with it, so the shards must accept it first.</summary>
    [Fact]
    public void To_PasswordOfTwemproxy_IsUsedWhenShardsAcceptIt_AndTheOldOneEndsLast()
    {
        static CredentialFiles With(string password) => new(
            ImmutableSortedDictionary<string, string>.Empty.Add("users", $"user default reset on #{password} +@all\n"),
            ImmutableSortedDictionary<string, string>.Empty.Add("password", password));

        Assert.Equal(["1", "2\n1", "2"], With("1").StepsTo(With("2")).Select(step => step.Files["password"]));
    }

    [Fact]
    public void To_FirstCertificate_ArrivesBeforeServersUseTls()
    {
        static CredentialFiles With(string transport, string certificate) => new(
            ImmutableSortedDictionary<string, string>.Empty,
            ImmutableSortedDictionary<string, string>.Empty
                .Add("ports", transport).Add("internal", transport).Add("tls.crt", certificate));

        var first = With("plain", "").StepsTo(With("tls", "certificate")).First().Files;

        Assert.Equal(("plain", "certificate"), (first["internal"], first["tls.crt"]));
    }

    [Fact]
    public async Task Update_PodThatIsGone_IsNotWaitedFor()
    {
        await CreateAsync("1");
        Run("cache-0", "cache-1");
        _cluster.Agent = (pod, call) =>
        {
            if (pod == "cache-0")
                return Answer(pod, call);
            _cluster.Objects.Remove($"Pod prod/{pod}");
            throw new IOException("the connection was lost");
        };

        await UpdateAsync("1", "2");

        Assert.Equal(s_steps.Select(content => $"cache-0: {content}"), _asked);
        Assert.Empty(Warnings);
    }

    [Fact]
    public async Task Update_PodThatStarts_IsAskedAgain()
    {
        await CreateAsync("1");
        Run("cache-0");
        var asked = 0;
        _cluster.Agent = (pod, call) => ++asked < 5 ? Unavailable("Could not connect") : Answer(pod, call);

        await UpdateAsync("1", "2");

        Assert.Equal(s_steps.Select(content => $"cache-0: {content}"), _asked);
        Assert.Empty(Warnings);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task Update_PodThatDoesntConfirm_StopsAtThatStepInEveryRun_UntilItDoes(int step)
    {
        await CreateAsync("1");
        Run("cache-0", "cache-1");
        _cluster.Agent = (pod, call) =>
            pod == "cache-1" && Content() == s_steps[step] ? throw new IOException("no route") : Answer(pod, call);

        for (var run = 0; run < 2; run++)
        {
            var error = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync("1", "2"));

            Assert.StartsWith("RI4641 ", error.Message);
            Assert.Equal(s_steps[step], Content());
        }

        _cluster.Agent = Answer;
        await UpdateAsync("1", "2");
        Assert.Equal("cache-1: #2, 2", _asked[^1]);
    }

    [Fact]
    public async Task Update_PodThatDoesntConfirm_SaysWhatIsDoneAndLeft_AndCanBeReverted()
    {
        await CreateAsync("1");
        Run("cache-0", "cache-1");
        _cluster.Agent = (pod, call) => pod == "cache-0" ? Answer(pod, call) : Unavailable("no answer");

        var error = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync("1", "2"));
        _cluster.Agent = Answer;
        await UpdateAsync("1", "1");

        Assert.Matches(
            "^RI4641 Secret \"prod/cache-access\": cache-1 .*no answer.* Step 1 of 3 .* still accept the old passwords"
            + ".* roll back this change first",
            error.Message);
        Assert.Equal("#1, 1", Content());
    }

    /// <summary>It may hang, and still accept the old password afterwards.</summary>
    [Theory]
    [InlineData("redis")]
    [InlineData("renamed")]
    public async Task Update_BrokenPodThatRuns_StopsAChange_ButNotTheRepairAfterItIsReverted(string container)
    {
        await CreateAsync("1");
        AddPod("cache-0", container, isReady: false);
        _cluster.Agent = (pod, call) => container == "renamed" ? Answer(pod, call) : Unavailable("");

        await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync("1", "2"));
        await UpdateAsync("1", "1");

        Assert.Equal("#1, 1", Content());
        Assert.StartsWith("RI4690 ", Assert.Single(Warnings));
    }

    /// <summary>Pending, a crash loop, a wrong image; or a server that waits for its agent.</summary>
    [Theory]
    [InlineData(false, AgentOutcome.Unavailable)]
    [InlineData(true, AgentOutcome.NoServer)]
    public async Task Update_PodWhoseServerDoesntRun_DoesntStopTheChange(bool isRunning, AgentOutcome outcome)
    {
        await CreateAsync("1");
        var pod = AddPod("cache-0", isReady: false);
        if (!isRunning)
            pod.Remove("status");
        _cluster.Agent = (_, _) => new(outcome);

        await UpdateAsync("1", "2", "+get");

        Assert.Equal("#2, 2", Content());
    }

    [Fact]
    public async Task Update_PodRefusesTheSecondStep_CanBeReverted()
    {
        await CreateAsync("1");
        Run("cache-0");
        _cluster.Agent = (pod, call) => Text("proxy") == "2" ? Refused("no memory") : Answer(pod, call);
        await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync("1", "2"));
        await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync("1", "2"));
        Assert.Equal(s_steps[1], Content());

        await UpdateAsync("1", "1");

        Assert.Equal("#1, 1", Content());
    }

    /// <summary>Otherwise a setting that servers refuse couldn't be corrected.</summary>
    [Fact]
    public void To_OtherSettings_NoStepHasTheOldOnes()
    {
        static CredentialFiles With(string password, string settings) => new(
            ImmutableSortedDictionary<string, string>.Empty.Add("users", $"user default reset on #{password} +@all\n"),
            ImmutableSortedDictionary<string, string>.Empty.Add("settings", settings));

        Assert.All(With("1", "hz 0").StepsTo(With("2", "hz 5")), step => Assert.Equal("hz 5", step.Files["settings"]));
    }

    [Fact]
    public async Task Update_NoServerChecksANewRule_ChangesNothing()
    {
        await CreateAsync("1");
        Run("cache-0");
        _cluster.Agent = (_, _) => throw new IOException("no route");

        var error = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync("1", "2", "+nosuch"));

        Assert.StartsWith("RI4641 ", error.Message);
        Assert.Equal("#1, 1", Content());
    }

    [Fact]
    public async Task Drift_NoRightToCallAgents_IsAChange_AndUpFails()
    {
        await CreateAsync("1");
        Run("cache-0", "cache-1");
        _cluster.Agent = (_, _) =>
            throw new KubeException(System.Net.HttpStatusCode.Forbidden, "Forbidden", "forbidden");

        Assert.True(await DiffersAsync("1"));

        Assert.Matches(
            @"^RI4690 cache-access: .* cache-0, cache-1: forbidden\. .* \[effect: unknown\]$",
            Assert.Single(Warnings));
        var read = await _provider.Read(
            new ReadRequest(s_urn, $"prod/{Secret}", Inputs("1"), Inputs("1")), CancellationToken.None);
        Assert.NotEqual("", read.Id);
        await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync("1", "1"));
    }

    [Fact]
    public async Task Drift_PodWithoutOurContainer_IsUnchecked()
    {
        await CreateAsync("1");
        AddPod("cache-0", "renamed");

        Assert.True(await DiffersAsync("1"));

        Assert.Contains(": it has no container with one of the names", Assert.Single(Warnings));
    }

    [Fact]
    public async Task Update_RuleThatRedisRefuses_ChangesNothing()
    {
        await CreateAsync("1");
        Run("cache-0");
        string? rules = null;
        _cluster.Agent = (_, call) => Refused($"app: ERR {rules = ((AgentCall.CheckUsers)call).Lines}".Trim());

        var error = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync("1", "2", "+nosuch"));

        Assert.Equal("user app reset on +nosuch\n", rules);
        Assert.StartsWith(
            "RI4642 Secret \"prod/cache-access\": Redis refuses user app: ERR user app reset on +nosuch",
            error.Message);
        Assert.Equal("#1, 1", Content());
    }

    /// <summary>A second checkout without the state would give the running servers other passwords.</summary>
    [Fact]
    public async Task Create_SecretOfAnotherState_IsRefused()
    {
        await CreateAsync("1", "a");

        var error = await Assert.ThrowsAsync<DiagnosticException>(() => CreateAsync("2", "b"));

        Assert.StartsWith("RI4613 Secret \"prod/cache-access\": ", error.Message);
        Assert.Equal("#1, 1", Content());
    }

    [Fact]
    public async Task Update_ApiServerRefuses_SaysWhatToDo()
    {
        await CreateAsync("1");
        _cluster.Refusal = new KubeException(System.Net.HttpStatusCode.Forbidden, "Forbidden", "secrets is forbidden.");

        var error = await Assert.ThrowsAsync<DiagnosticException>(() => UpdateAsync("1", "2"));

        Assert.Matches("^RI4614 Secret \"prod/cache-access\": .* written: secrets is forbidden", error.Message);
    }

    private IEnumerable<string> Warnings =>
        from line in _engine.Lines where line.Severity == LogSeverity.Warning select line.Message;

    private void Run(params IEnumerable<string> pods)
    {
        foreach (var pod in pods)
            AddPod(pod);
    }

    private JsonObject AddPod(string name, string container = "redis", bool isReady = true)
    {
        var pod = _cluster.AddPod(name, container, isReady);
        var volume = new { name = PodLayout.Access, secret = new { secretName = Secret } };
        pod["spec"]!["volumes"] = new JsonArray(FakeKubernetes.ToJson(volume));
        return pod;
    }

    /// <summary>Kills an update from password 1 to 2 while a pod gets the content of this step.</summary>
    private async Task KilledAsync(int step)
    {
        await CreateAsync("1");
        Run("cache-0");
        _cluster.Agent = (pod, call) =>
            Content() == s_steps[step] ? throw new InvalidOperationException("killed") : Answer(pod, call);
        await Assert.ThrowsAsync<InvalidOperationException>(() => UpdateAsync("1", "2"));
        _cluster.Agent = Answer;
        _asked.Clear();
    }

    private static AgentReply Unavailable(string why) => new(AgentOutcome.Unavailable, why);

    private static AgentReply Refused(string why) => new(AgentOutcome.Refused, why);

    private AgentReply Answer(string pod, AgentCall call)
    {
        if (call is AgentCall.FindDrift)
            return AgentReply.Done with { Drift = [] };
        Assert.Equal(Text("revision"), Assert.IsType<AgentCall.Reload>(call).Revision + "\n");
        _asked.Add($"{pod}: {Content()}");
        return AgentReply.Done;
    }

    /// <summary>The default user's passwords, and the one with which proxies log in.</summary>
    private string Content()
    {
        var line = Text("users").Split('\n')[0].Split(' ');
        return $"{string.Join(' ', line.Where(word => word.StartsWith('#')))}, {Text("proxy")}";
    }

    private string Text(string file) => Encoding.UTF8.GetString(
        Convert.FromBase64String((string)_cluster.Objects[$"Secret prod/{Secret}"]["data"]![file]!));

    private static ImmutableDictionary<string, PropertyValue> Inputs(
        string password, string? rules = null, string deployment = "a") => Bags.Of(
        ("name", new PropertyValue(Secret)),
        ("kubernetes", PropertyValues.Map(("namespace", new PropertyValue("prod")))),
        ("spec", InputValues.Write(
            new CredentialsSpec("app.kubernetes.io/instance=cache", new Dictionary<string, string>()))),
        ("users", PropertyValues.Map(("users", new PropertyValue(
            $"user default reset on #{password} +@all\nuser redisinfra-admin reset on #a +@all\n"
            + (rules is null ? "" : $"user app reset on #b {rules}\n"))))),
        ("files", PropertyValues.Map(
            ("deployment", new PropertyValue(deployment)), ("proxy", new PropertyValue(password)))));

    private Task CreateAsync(string password, string deployment = "a") => _provider.Create(
        new CreateRequest(s_urn, Inputs(password, deployment: deployment), TimeSpan.Zero, preview: false),
        CancellationToken.None);

    private Task UpdateAsync(string old, string desired, string? rules = null) => _provider.Update(
        new UpdateRequest(
            s_urn, $"prod/{Secret}", Inputs(old), Inputs(desired, rules), TimeSpan.Zero, [], false, Inputs(old)),
        CancellationToken.None);

    private async Task<bool> DiffersAsync(string password) => (await _provider.Diff(
        new DiffRequest(s_urn, $"prod/{Secret}", Inputs(password), Inputs(password), [], Inputs(password)),
        CancellationToken.None)).Changes is true;
}
