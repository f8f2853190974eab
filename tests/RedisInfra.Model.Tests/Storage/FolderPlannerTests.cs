using System.Text.RegularExpressions;
using RedisInfra.Contract.Rollout;
using RedisInfra.Contract.Storage;
using RedisInfra.Model.Rollout;
using RedisInfra.Model.Storage;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Tests.Storage;

public sealed class FolderPlannerTests
{
    private const long Mebibyte = 1 << 20;
    private const string Old = "20260101-000000-aaaaaa", Later = "20260601-000000-bbbbbb", New = "20261231-new";

    private static readonly FolderOwner s_owner = new("cluster-1", "prod", "orders");
    private static readonly DataNeeds s_needs = new("8.8.0", 500, 26 * Mebibyte, 33 * Mebibyte, LastDatabase: 3);
    private static readonly DeclaredServers s_declared = new()
    {
        Limit = 128 * Mebibyte,
        MaxMemory = 33 * Mebibyte,
        Policy = "allkeys-lru",
        Version = ServerVersion.Parse("8.8"),
    };

    public static TheoryData<FolderOwner> Strangers =>
    [
        s_owner with { Cluster = "cluster-2" }, s_owner with { Namespace = "staging" },
        s_owner with { Deployment = "orders-0" },
    ];

    public static TheoryData<DeclaredServers> TooSmall =>
    [
        s_declared with { MaxMemory = 9 * Mebibyte }, s_declared with { Limit = 32 * Mebibyte },
        s_declared with { Databases = 3 }, s_declared with { Version = ServerVersion.Parse("7.4") },
        s_declared with { Version = ServerVersion.Parse("valkey 9.1") },
    ];

    [Fact]
    public void Plan_AllFoldersAreEmpty_BeginsANewInstallation()
    {
        var emptied = Folder(0) with { DataFiles = null };

        var plan = Plan([emptied, new("orders-1", "/data")]);

        Assert.Empty(plan.Refusals);
        Assert.Equal(New, plan.Assignment.Installation);
        Assert.Equal(FolderAction.Adopt, FolderRules.Decide(emptied, plan.Assignment, s_declared));
    }

    [Fact]
    public void Plan_OwnFoldersAfterDestroy_ContinuesTheirInstallation()
    {
        var plan = Plan([new("orders-0", "/data"), Folder(1)]);

        Assert.Empty(plan.Refusals);
        Assert.Empty(plan.Effects);
        Assert.Equal(FolderAction.Use, FolderRules.Decide(Folder(1), plan.Assignment, s_declared));
    }

    [Fact]
    public void Plan_FolderOfAFormerShardIsMissingAfterDestroy_NeedsConsent_UnlessItHadReplicas()
    {
        var kept = Folder(0) with { Record = Folder(0).Record! with { Members = ["orders-0", "orders-1"] } };
        var survey = new FolderSurvey(s_owner, [kept], New) { Members = ["orders-0", "orders-1", "orders-2"] };
        var declared = s_declared with { Persists = true };

        var refused = FolderPlanner.Plan("orders", survey, declared, "");
        var allowed = FolderPlanner.Plan("orders", survey, declared, CodeIn(refused, "discard"));

        Assert.Equal("RI4836", Assert.Single(refused.Refusals).Code);
        Assert.DoesNotContain("orders-2", refused.Refusals[0].Text);
        Assert.Empty(allowed.Refusals);
        Assert.Equal(EffectKind.DataLoss, Assert.Single(allowed.Effects).Kind);
        Assert.Empty(FolderPlanner.Plan("orders", survey, declared with { HasReplicas = true }, "").Refusals);
    }

    [Fact]
    public void Plan_JoiningMemberHasDataOfADestroyedInstallation_IsRefused()
    {
        var plan = Plan([Folder(2)], current: new(s_owner, Later));

        Assert.Matches($"^RI4830 .* installation {Old}", $"{Assert.Single(plan.Refusals)}");
        Assert.Equal(FolderAction.Refuse, FolderRules.Decide(Folder(2), plan.Assignment, s_declared));
    }

    [Fact]
    public void Plan_FoldersOfTwoInstallations_PrefersThoseThatServeAndThenTheLatest()
    {
        var later = Folder(1, installation: Later);

        Assert.Equal(Later, Plan([Folder(0), later]).Assignment.Installation);
        Assert.Equal(Old, Plan([Folder(0) with { IsAccepted = true }, later]).Assignment.Installation);
    }

    [Theory]
    [MemberData(nameof(Strangers))]
    public void Plan_FolderOfAnotherDeployment_IsRefusedEvenWithoutDataOrWithAlways(FolderOwner stranger)
    {
        var plan = Plan([Folder(0, stranger) with { DataFiles = null }], Consent.Always);

        Assert.Matches($"^RI4830 .* {stranger.Namespace}/{stranger.Deployment}", $"{Assert.Single(plan.Refusals)}");
    }

    [Fact]
    public void Plan_FolderOfAnotherMember_IsRefused() => Assert.Matches(
        "^RI4830 .* belongs to orders-0", $"{Assert.Single(Plan([Folder(0) with { Member = "orders-1" }]).Refusals)}");

    [Fact]
    public void Plan_DataWithoutARecord_IsRefused() =>
        Assert.Matches("^RI4830 .* no record", $"{Assert.Single(Plan([Folder(0) with { Record = null }]).Refusals)}");

    [Fact]
    public void Plan_AnotherDeploymentUsesTheFolder_AcceptsNoCode()
    {
        var folder = Folder(0, s_owner with { Namespace = "staging" });
        var code = CodeIn(Plan([folder]), "discard");

        var refusal = Assert.Single(Plan([folder with { IsInUse = true }], code).Refusals);

        Assert.Equal("RI4834", refusal.Code);
        Assert.DoesNotContain("allowDataLoss", refusal.Remedy);
    }

    [Theory]
    [MemberData(nameof(TooSmall))]
    public void Plan_DataNeedsMoreThanIsDeclared_IsRefused(DeclaredServers declared) =>
        Assert.Equal("RI4833", Assert.Single(Plan([Folder(0)], declared: declared).Refusals).Code);

    [Fact]
    public void Plan_FullCacheWithTheSameMemory_Starts()
    {
        var full = Folder(0, needs: s_needs with { Bytes = s_needs.MaxMemory + 1 });

        Assert.Empty(Plan([full]).Refusals);
    }

    [Fact]
    public void Plan_CacheThatAlwaysAllowsLoss_MayEvict()
    {
        var plan = Plan([Folder(0)], Consent.Always, s_declared with { MaxMemory = 9 * Mebibyte });

        Assert.Empty(plan.Refusals);
        Assert.Equal(EffectKind.DataLoss, Assert.Single(plan.Effects).Kind);
    }

    [Theory]
    [InlineData("adopt", FolderAction.Adopt)]
    [InlineData("discard", FolderAction.Discard)]
    public void Plan_WithTheCodeOfTheRefusal_PermitsThatActionOnce(string word, FolderAction action)
    {
        var stranger = s_owner with { Namespace = "staging" };
        FolderReport[] folders = [Folder(0, stranger), Folder(1, stranger)];
        var code = CodeIn(Plan(folders), word);

        var plan = Plan(folders, code);

        Assert.Empty(Consent.Invalid([code]));
        Assert.Empty(plan.Refusals);
        Assert.Equal(action, FolderRules.Decide(folders[1], plan.Assignment, s_declared));
        var takenAgain = folders[1] with { Record = folders[1].Record! with { Id = "another" } };
        Assert.Equal(FolderAction.Refuse, FolderRules.Decide(takenAgain, plan.Assignment, s_declared));
    }

    [Fact]
    public void Plan_AfterAnInterruptedAdoption_ContinuesOnlyWhileTheCodeIsDeclared()
    {
        var stranger = s_owner with { Namespace = "staging" };
        FolderReport[] folders = [Folder(0, stranger), Folder(1, stranger)];
        var code = CodeIn(Plan(folders), "adopt");
        var saved = Plan(folders, code).Assignment;

        Assert.Empty(Plan([folders[1]], code, current: saved).Refusals);
        Assert.Single(Plan([folders[1]], current: saved).Refusals);
    }

    [Fact]
    public void Plan_AdoptedFolderIsTooLarge_NeedsASecondCode_ButADiscardedOneDoesNot()
    {
        FolderReport[] folders = [Folder(0, s_owner with { Namespace = "staging" })];
        var small = s_declared with { MaxMemory = 9 * Mebibyte };
        var refused = Plan(folders, declared: small);

        Assert.Equal("RI4833", Assert.Single(Plan(folders, CodeIn(refused, "adopt"), small).Refusals).Code);
        Assert.Empty(Plan(folders, CodeIn(refused, "discard"), small).Refusals);
    }

    [Fact]
    public void Plan_AfterAMoveToAnotherCluster_OwnsTheFolders()
    {
        var before = s_owner with { Cluster = "cluster-0" };
        var declaredByUser = new FolderSurvey(s_owner, [Folder(0, before)], New) { FormerClusters = ["cluster-0"] };

        Assert.Empty(FolderPlanner.Plan("orders", declaredByUser, s_declared, "").Refusals);
        Assert.Empty(Plan([Folder(0, before)], current: new(before, Old)).Refusals);
    }

    [Theory]
    [MemberData(nameof(Strangers))]
    public void Plan_FilesOfAnotherEnsemble_AreOnlyAdoptedWithTheSameNameAndNamespace(FolderOwner stranger)
    {
        var hasSameHosts = stranger.Cluster != s_owner.Cluster;
        var adoptCode = CodeIn(Plan([Folder(0, stranger)]), "adopt");
        FolderReport[] folders = [Folder(0, stranger) with { Voters = [1] }];
        var refused = Plan(folders);

        Assert.Equal(hasSameHosts ? adoptCode : "", CodeIn(refused, "adopt"));
        Assert.Equal(hasSameHosts, Plan(folders, adoptCode).Refusals.Count == 0);
        Assert.Empty(Plan(folders, CodeIn(refused, "discard")).Refusals);
    }

    [Fact]
    public void Plan_FolderOfARenamedPool_OffersNoAdoption()
    {
        var survey = new FolderSurvey(s_owner, [Folder(0) with { Member = "renamed-0" }], New) { IsPool = true };

        Assert.Equal("", CodeIn(FolderPlanner.Plan("orders", survey, s_declared, ""), "adopt"));
    }

    [Theory]
    [InlineData(3, 1, "Declare 3 servers")]
    [InlineData(4, 1, "Declare 5 servers")]
    [InlineData(7, 3, "Declare 7 servers")]
    public void Plan_MinorityOfADestroyedEnsemble_IsRefused(int voters, int declared, string advice)
    {
        var refusal = Assert.Single(Plan(Ensemble(voters, declared)).Refusals);

        Assert.Equal("RI4837", refusal.Code);
        Assert.Contains(advice, refusal.Remedy);
    }

    [Fact]
    public void Plan_MajorityOfAnEnsemble_OrServersThatRunOrJoin_AreAccepted()
    {
        Assert.Empty(Plan(Ensemble(voters: 5, declared: 3)).Refusals);
        Assert.Empty(Plan(Ensemble(voters: 7, declared: 3), current: new(s_owner, Old)).Refusals);
        Assert.Empty(Plan([Folder(0) with { Voters = [1, 2, 3], IsAccepted = true }]).Refusals);
    }

    [Fact]
    public void Decide_LessMemoryAfterTheRunningServerWasChecked_Starts()
    {
        var small = s_declared with { MaxMemory = 9 * Mebibyte };
        var assignment = new FolderAssignment(s_owner, Old);

        Assert.Equal(FolderAction.Refuse, FolderRules.Decide(Folder(0), assignment, small));
        Assert.Equal(
            FolderAction.Use,
            FolderRules.Decide(Folder(0), assignment with { CheckedMaxMemory = [s_needs.MaxMemory] }, small));
    }

    private static FolderReport Folder(
        int number, FolderOwner? owner = null, string installation = Old, DataNeeds? needs = null) =>
        new($"orders-{number}", "/data")
        {
            Record = new($"id-{number}", owner ?? s_owner, $"orders-{number}", installation)
            {
                Needs = needs ?? s_needs,
            },
            DataFiles = "dump.rdb 100",
        };

    private static FolderReport[] Ensemble(int voters, int declared) =>
        [.. Enumerable.Range(0, declared).Select(i => Folder(i) with { Voters = [.. Enumerable.Range(1, voters)] })];

    private static FolderPlan Plan(
        FolderReport[] folders, string allowed = "", DeclaredServers? declared = null,
        FolderAssignment? current = null) =>
        FolderPlanner.Plan(
            "orders",
            new(s_owner, folders, New) { Current = current, Members = [.. folders.Select(folder => folder.Member)] },
            declared ?? s_declared, allowed);

    private static string CodeIn(FolderPlan plan, string word) =>
        Regex.Match(plan.Refusals[0].Remedy, $"{word}-[0-9a-f]{{8}}").Value;
}
