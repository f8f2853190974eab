using RedisInfra.Contract.Documents;
using RedisInfra.Contract.Pods;
using RedisInfra.Contract.Storage;

namespace RedisInfra.Agent.Tests.Storage.Simulation;

/// <summary>A random sequence of all that happens to a deployment, and then the way back to ok.</summary>
internal sealed class Story(LifecycleWorld world)
{
    private const int LimitMs = 3_600_000;

    private readonly Deployment _own = world.Own;
    private readonly Person _person = new(world);

    /// <summary>Whether all was ok when the servers last ran. Only then do folders get lost or exchanged.</summary>
    private bool _isSettled;

    public void Run() => world.Run(TellAsync, LimitMs);

    private async Task TellAsync()
    {
        _person.Size = world.Pick(_own.Sizes);
        await UpAsync();
        for (var events = world.Between(2, 6); events > 0; events--)
        {
            await world.PassAsync(100, 5_000);
            await NextAsync();
        }

        world.HasLatePods = false;
        await ReturnToOkAsync();
    }

    private Task NextAsync() => world.Between(0, 12) switch
    {
        < 4 => ResizeAsync(),
        < 8 => ReinstallAsync(),
        8 => LoseDiskAsync(),
        9 => _person.UpTwinAsync(world.Pick(_own.Sizes)),
        10 => RestartPodAsync(),
        _ => UpAsync(),
    };

    /// <summary>An <c>up</c> that may be killed or lose a pod. The person doesn't always finish it.</summary>
    private async Task UpAsync()
    {
        _isSettled = false;
        world.HasLatePods = true;
        if (world.OneIn(2))
        {
            var steps = world.Between(1, world.OneIn(3) ? 12 : _own.LongestUp);
            var restart = world.OneIn(4) ? RestartPodAsync() : Task.CompletedTask;
            await _person.UpAsync(world.OneIn(5) ? null : steps);
            await restart;
            await world.PassAsync(50, 2_000);
            if (world.OneIn(2))
                return;
        }

        await ReturnToOkAsync();
    }

    private async Task ReturnToOkAsync()
    {
        await _person.ReturnToOkAsync();
        _isSettled = true;
        foreach (var key in Oracle.Keys)
        {
            // A killed up may have left a pod that is about to restart.
            for (var tries = 0; _own.Route(key) is null && tries < 100; tries++)
                await world.PassAsync(200, 400);
            var server = _own.Route(key) ?? throw world.Fail($"status is ok, but nobody serves {key}");
            world.Oracle.Check(key, server.Keys.GetValueOrDefault(key));
        }
    }

    private Task ResizeAsync()
    {
        _person.Size = world.Pick(_own.Sizes);
        return UpAsync();
    }

    private async Task ReinstallAsync()
    {
        await _person.DestroyAsync(_own);
        world.WasDestroyed = true;
        if (world.OneIn(2))
            _person.Size = world.Pick(_own.Sizes);

        var chosen = world.Between(0, 6) switch
        {
            _ when !_isSettled => [],
            0 => [_own.Members[0]],
            1 => _own.Members.Where(_ => world.OneIn(3)).ToList(),
            2 or 3 => [.. _own.Members.Take(_person.Size)],
            _ => [],
        };
        foreach (var member in chosen.Where(member => member.Folder.Writer is not { IsAbsent: false }))
            Tamper(member);
        if (chosen.Count > 0 && world.OneIn(4))
            await _person.UpTwinAsync(world.Pick(_own.Sizes));
        await UpAsync();
    }

    /// <summary>A pod ends, and its successor finds other folders. Nothing can save keys without a replica.</summary>
    private async Task LoseDiskAsync()
    {
        var member = world.Pick(_own.Members);
        if (!_isSettled || member.Folder.Writer is { IsAbsent: false } writer && writer != member)
            return;

        if (member.IsDeclared)
        {
            world.Log($"{member.Name} loses its disk");
            _isSettled = false;
            member.End();
        }

        Tamper(member);
        world.Oracle.AllowLoss(member.Folder.DeletedKeys);
        member.Folder.DeletedKeys.Clear();
        var wasOnlyVoter = _own.Servers.HasReplicas && member.IsDeclared && _person.Size == 1;
        if (wasOnlyVoter)
            world.Oracle.StartOver();
        await world.PassAsync(100, 5_000);
    }

    private async Task RestartPodAsync()
    {
        await world.PassAsync(1, 3_000);
        var pod = world.Pick([.. _own.Pods]);
        if (pod.IsAbsent)
            return;

        if (world.OneIn(4))
        {
            world.Log($"{pod.Name} ends without notice");
            pod.End();
        }
        else
        {
            pod.Delete();
        }
    }

    /// <summary>Empties a member's folders, and may put the files of another deployment there.</summary>
    private void Tamper(MemberPod member)
    {
        if (member.HasPresentData && !_own.Servers.HasReplicas)
            member.Folder.DeletedKeys.AddRange(member.SavedKeys!.Keys);
        world.Log($"the folders of {member.Name} are emptied");
        world.HasTampered = true;
        member.Folder.Empty();
        if (!world.OneIn(6))
            return;

        world.Log($"the folders of {member.Name} get foreign files");
        var keys = Oracle.Keys.Where(_ => world.OneIn(3)).Select(key => KeyValuePair.Create(key, -1));
        member.WriteForeignFiles(MemberPod.NoKeys.AddRange(keys));
        if (world.OneIn(2))
            return;

        var owner = new FolderOwner(FolderCheck.Cluster, "other", Deployment.Name);
        var record = new FolderRecord($"{member.Name}-{world.Now}", owner, member.Name, "20250101-000000");
        var json = Document.Write(record);
        member.Folder.Files.Put($"{PodLayout.DataFolder}/.redisinfra/owner.json", json);
    }
}
