using RedisInfra.Agent.Backups.Planning;
using RedisInfra.Contract.Backups;
using RedisInfra.Contract.Backups.Format;

namespace RedisInfra.Agent.Tests.Backups.Planning;

public class RetentionTests
{
    /// <summary>A Tuesday.</summary>
    private static readonly DateTimeOffset s_now = new(2027, 1, 5, 12, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(3, 0, 0, 0, "0 1 2")]
    [InlineData(1, 3, 0, 0, "0 13 37")]
    [InlineData(1, 0, 3, 0, "0 37 205")]
    [InlineData(2, 2, 0, 3, "0 1 13 109 853")]
    public void Expired_OneBackupEachHour_LeavesTheNewestOfEachPeriod(
        int last, int daily, int weekly, int monthly, string hoursAgo) => Assert.Equal(
        hoursAgo, Kept(new(last, daily, weekly, monthly), [.. Enumerable.Range(0, 2000).Select(hours => Of(hours))]));

    [Fact]
    public void Expired_NoBackupsForAYear_StillKeepsSoManyDays() =>
        Assert.Equal("0 9000 9024", Kept(new(1, Daily: 3), Of(0), Of(9000), Of(9024), Of(9048)));

    [Fact]
    public void Expired_NeverHasTheNewestThatPassed_AndOneThatFailedDisplacesNone() => Assert.Equal(
        "0 1 2 4",
        Kept(new(2), Of(0), Of(1, passed: false), Of(2), Of(3), Of(4, passed: true), Of(5, passed: true)));

    [Fact]
    public void Expired_OneWhoseTestResultIsForged_DisplacesNone() =>
        Assert.Equal("0 1 2", Kept(new(2), Of(0), Of(1) with { IsUnreadable = true }, Of(2), Of(3)));

    [Fact]
    public void Expired_OthersAreFromTheFuture_KeepsTheOneJustTaken()
    {
        StoredBackup[] earlier = [Of(-8), Of(-9)];
        var manifest = new BackupHistory(SettingsOf(new(1)), earlier).Append(Of(0).Manifest!, []).Manifest;

        Assert.Equal("0", Kept(new(1), [Of(0) with { Manifest = manifest }, .. earlier]));
    }

    [Fact]
    public void Expired_LeavesWhatMayStillBeWritten_WhatCannotBeRead_AndOtherDeployments() => Assert.Equal(
        "0 23 50 51 52",
        Kept(
            new(1), Of(0), Of(23) with { Manifest = null }, Of(25) with { Manifest = null },
            Of(50) with { Manifest = null, IsUnreadable = true }, Of(51) with { IsUnreadable = true },
            Of(52, deployment: "shop/other")));

    [Theory]
    [InlineData("20270105T120000Z")]
    [InlineData("20270105T120000Z-backup")]
    [InlineData("20270105T120000Z-abcdef-copy")]
    public void TimeOf_FolderThatSomebodyElseHasNamed_IsNull(string name) => Assert.Null(StoredBackup.TimeOf(name));

    private static StoredBackup Of(int hoursAgo, bool? passed = null, string deployment = "shop/orders")
    {
        var time = s_now.AddHours(-hoursAgo);
        return new(
            StoredBackup.NewId(time, Guid.Empty), new(time, deployment, BackupTopology.Cluster, "", false, []),
            passed is { } hasPassed ? new(time, hasPassed, "") : null);
    }

    private static BackupSettings SettingsOf(Retention keep) =>
        new("shop/orders", BackupTopology.Cluster, [], "", "folder", keep);

    /// <summary>The ages of those that stay. The first one was just taken.</summary>
    private static string Kept(Retention keep, params StoredBackup[] stored) => string.Join(
        ' ',
        stored.Select(backup => backup.Id).Except(new BackupHistory(SettingsOf(keep), stored).FindExpired(s_now))
            .Select(id => (s_now - StoredBackup.TimeOf(id)!.Value).TotalHours));
}
