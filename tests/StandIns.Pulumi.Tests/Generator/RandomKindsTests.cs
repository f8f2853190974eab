using Pulumi.Experimental;
using Pulumi.Random;
using Pulumi.Utilities;

namespace StandIns.Pulumi.Tests.Generator;

public sealed class RandomKindsTests
{
    [Fact]
    public async Task New_Password_AsksForSecretOutputs()
    {
        RandomPassword? password = null;
        var request = await new RecordingMonitor(("result", new PropertyValue("hunter2").WithSecret(true)))
            .RunAsync(() => password = new RandomPassword("x", new() { Length = 8, Keepers = { ["v"] = "1" } }));

        Assert.Equal("random:index/randomPassword:RandomPassword", request.Type);
        Assert.Equal(["bcryptHash", "result"], request.AdditionalSecretOutputs.Order());
        Assert.Equal("hunter2", await OutputUtilities.GetValueAsync(password!.Result));
        Assert.Equal("1", (await OutputUtilities.GetValueAsync(password.Keepers))!["v"]);
        Assert.Null(await OutputUtilities.GetValueAsync(password.OverrideSpecial));
    }

    [Fact]
    public async Task New_RequiredArgumentMissing_IsRefused()
    {
        var error = await Assert.ThrowsAnyAsync<Exception>(
            () => new RecordingMonitor().RunAsync(() => _ = new RandomPassword("x", new())));

        Assert.Contains("RandomPasswordArgs.Length is required but was not given a value", error.Message);
    }
}
