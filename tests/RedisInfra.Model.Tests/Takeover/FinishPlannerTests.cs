using RedisInfra.Model.Takeover.Leftovers;
using RedisInfra.Model.Takeover.Releases;

namespace RedisInfra.Model.Tests.Takeover;

public class FinishPlannerTests
{
    private static readonly LiveObject s_secret = Live("Secret", "login");
    private static readonly LiveObject s_account = Live("ServiceAccount", "old");
    private static readonly LiveObject s_pvc = Live("PersistentVolumeClaim", "data-old-0");
    private static readonly LiveObject s_alias = Live("Service", "master") with { Selector = ["app=old"] };
    private static readonly LiveObject s_web = Live("Deployment", "web") with { PodLabels = ["team=shop"] };

    private static readonly LiveObject s_servers = Live("StatefulSet", "old") with
    {
        PodLabels = ["app=old", "team=shop"],
        Uses = [s_secret.Id, s_account.Id, new("ConfigMap", "scripts"), new("ConfigMap", "kube-root-ca.crt")],
        PullSecrets = [new("Secret", "registry")],
    };

    private static readonly LiveObject[] s_leftovers =
    [
        s_servers, Live("ConfigMap", "scripts"), s_pvc, Live("Role", "old"),
        Live("RoleBinding", "old") with { Subjects = [s_account.Id], Uses = [new("Role", "old")] }, s_secret,
        Live("Service", "headless") with { Selector = ["app=old"] }, s_account,
    ];

    [Fact]
    public void Plan_WithoutHelm_DeletesOnlyWhatBelongsToTheOldPods()
    {
        var plan = Planner(
            s_web, Live("Secret", "registry"), Live("ConfigMap", "kube-root-ca.crt"), Live("NetworkPolicy", "deny-all"),
            Live("NetworkPolicy", "team") with { Selector = ["team=shop"] }).Plan();

        Assert.Equal(s_leftovers, plan.Deleted);
        Assert.Equal(["team", "master"], plan.Kept.Select(entry => entry.Id.Name));
    }

    [Fact]
    public void Plan_ApplicationUsesObjects_KeepsThemAndWhatTheyNeed()
    {
        var plan = Planner(s_web with { Uses = [s_secret.Id, s_account.Id, s_pvc.Id] }).Plan();

        Assert.Equal(["StatefulSet", "ConfigMap", "Service"], plan.Deleted.Select(item => item.Id.Kind));
        Assert.Contains((s_secret.Id, "the Deployment web uses it"), plan.Kept);
    }

    [Fact]
    public void Plan_OthersAreResponsibleForASecret_KeepsIt()
    {
        FinishPlanner[] planners =
        [
            Planner(s_secret with { IsOurs = true }), Planner(s_secret with { Controller = "cert-manager" }),
            Planner(s_secret with { Owner = new("ExternalSecret", "login") }),
            Planner(s_secret with { Release = ("prod", "other") }), Planner() with { UsedByStack = [s_secret.Id] },
        ];

        Assert.All(planners, planner => Assert.Equal(s_leftovers.Except([s_secret]), planner.Plan().Deleted));
    }

    [Fact]
    public void Plan_ControllerManagesTheServersOrTheyOwnAUsedPvc_Refuses()
    {
        AssertRefused("RI8047", Planner(s_servers with { Controller = "Argo CD" }));
        AssertRefused("RI8047", Planner(s_servers with { Owner = new("RedisCluster", "old") }));
        AssertRefused("RI8047", Planner(s_pvc with { Owner = s_servers.Id }, s_web with { Uses = [s_pvc.Id] }));
    }

    [Fact]
    public void Plan_AfterAnInterruptionAtAnyStep_DeletesTheRest()
    {
        var planner = Planner() with { Planned = [.. s_leftovers.Select(item => item.Uid)] };

        for (var done = 0; done <= s_leftovers.Length; done++)
        {
            var resumed = planner with { Objects = [.. planner.Objects.Except(s_leftovers[..done])] };
            Assert.Equal(s_leftovers[done..], resumed.Plan().Deleted);
        }
    }

    [Fact]
    public void Plan_ReleaseWithOnlyRedis_DeletesItsObjectsAndThenItsHistory()
    {
        var rule = OfRelease(Live("PrometheusRule", "alerts"));
        var objects = Rendered("redis", s_servers, rule, s_alias);

        var plan = WithRelease(Planner(rule), Revision(1, "superseded", objects), Revision(2, "deployed", objects))
            .Plan();

        Assert.Contains(rule, plan.Deleted);
        Assert.DoesNotContain(s_alias, plan.Deleted);
        Assert.Equal(["shop.v1", "shop.v2"], plan.Deleted.TakeLast(2).Select(item => item.Id.Name));
    }

    [Fact]
    public void Plan_InterruptedRunHasPlannedTheHistory_StillDeletesItLast()
    {
        var history = Live("Secret", "shop.v1") with { Uid = "1" };
        var planner = WithRelease(Planner(history), Revision(1, "deployed", Rendered("redis", s_servers)));

        var plan = (planner with { Planned = [history.Uid] }).Plan();

        Assert.Equal([.. s_leftovers, history], plan.Deleted);
    }

    [Fact]
    public void Plan_SubchartIsDisabled_KeepsTheHistoryAndWhatIsStillRendered()
    {
        var planner = WithRelease(Planner(OfRelease(s_secret)), Revision(2, "deployed", Rendered("app", s_secret)));

        Assert.Equal(s_leftovers.Except([s_secret]), planner.Plan().Deleted);
    }

    [Fact]
    public void Plan_HelmMayBringRedisBack_Refuses()
    {
        RenderedObject[] withSubchart = [.. Rendered("app", s_web), .. Rendered("app/charts/redis", s_servers)];
        var unreadable = new HelmRelease("prod", "shop", []) { ReadFailure = "forbidden" };

        AssertRefused("RI8046", WithRelease(Planner(), Revision(1, "deployed", withSubchart)));
        AssertRefused("RI8046", WithRelease(Planner(), Revision(1, "deployed", Rendered("app", s_alias))));
        AssertRefused("RI8046", WithRelease(Planner(), Revision(1, "pending-upgrade", Rendered("redis", s_servers))));
        AssertRefused("RI8046", WithRelease(Planner(OfRelease(s_servers), OfRelease(s_web))));
        AssertRefused("RI8046", Planner() with { Releases = [new(unreadable, [s_servers.Id])] });
    }

    [Fact]
    public void Plan_AfterHelmUninstall_DeletesThePvcs() =>
        Assert.Equal([s_pvc], WithRelease(Planner() with { Objects = [s_pvc, s_alias] }).Plan().Deleted);

    private static void AssertRefused(string code, FinishPlanner planner)
    {
        var plan = planner.Plan();
        Assert.Equal(code, Assert.Single(plan.Refusals).Code);
        Assert.Empty(plan.Deleted);
    }

    /// <summary>The usual installation. A given object is added, or replaces the object with its name.</summary>
    private static FinishPlanner Planner(params LiveObject[] changes)
    {
        var pod = s_servers with { Id = new("Pod", "old-0"), Uid = "pod", Owner = s_servers.Id, Uses = [s_pvc.Id] };
        return new("orders", "prod", [.. changes.UnionBy([.. s_leftovers, s_alias, pod], item => item.Id)])
        {
            Recorded = [s_servers.Id, s_pvc.Id, s_secret.Id],
            Aliases = [s_alias.Id],
        };
    }

    private static FinishPlanner WithRelease(FinishPlanner planner, params ReleaseRevision[] revisions) =>
        planner with { Releases = [new(new("prod", "shop", revisions), [s_servers.Id])] };

    private static ReleaseRevision Revision(int number, string status, RenderedObject[] objects) =>
        new(number, status, objects) { Secret = ($"shop.v{number}", $"{number}") };

    private static RenderedObject[] Rendered(string chart, params LiveObject[] objects) =>
        [.. objects.Select(item => new RenderedObject("v1", item.Id, $"{chart}/templates/all.yaml"))];

    private static LiveObject OfRelease(LiveObject item) => item with { Release = ("prod", "shop") };

    private static LiveObject Live(string kind, string name) => new("v1", "prod", new(kind, name), $"{kind}/{name}");
}
