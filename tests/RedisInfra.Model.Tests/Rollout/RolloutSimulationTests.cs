using RedisInfra.Model.Rollout;
using RedisInfra.Redis.Info;

namespace RedisInfra.Model.Tests.Rollout;

/// <summary>During these restarts, roles change, masters fail, pods don't answer and rounds are cut short.</summary>
public sealed class RolloutSimulationTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, 100)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public void NextRound_WithFaults_KeepsEveryShardAndTheMajority(int seed)
    {
        var random = new Random(seed);
        var (shards, members) = seed % 50 == 0 ? (500, 2) : (random.Next(3, 40), random.Next(1, 4));
        var (limit, voters) = (random.Next(1, shards + 1), seed % 3 == 1 ? random.Next(3, shards + 1) : shards);
        var left = (
            from shard in Enumerable.Range(0, shards)
            from number in Enumerable.Range(0, members)
            select new RolloutPod($"a-{shard}-{number}", shard, IsReady: !Rarely(), IsMaster: false)).ToList();
        var shardOf = left.ToDictionary(pod => pod.Name, pod => Rarely() ? random.Next(shards) : pod.Workload);

        while (left.Count > 0)
        {
            var failed = random.Next(4) == 0 ? random.Next(voters) : 0;
            var nodes = string.Join('\n', Enumerable.Range(0, shards).Select(shard =>
                $"{shard:x40} :1@2 master{(shard < failed ? ",fail?" : "")} - 0 0 1 connected "
                + $"{(shard < voters ? shard : "")}"));
            var spare = left[0].With(new ServerReport("", nodes, false, 1)).SpareVotes;
            var master = $"-{random.Next(members)}";
            var seen = RolloutPlan.Candidates(left, limit).Select(pod => !pod.IsReady || Rarely() ? pod : pod with
            {
                IsMaster = members > 1 && pod.Name.EndsWith(master),
                ReplicationId = $"{shardOf[pod.Name]}",
                SpareVotes = spare,
            }).ToList();

            var round = RolloutPlan.NextRound(seen, limit);

            Assert.InRange(round.Length, 1, left.All(pod => pod.IsReady) ? limit : 1);
            Assert.Distinct(round.Select(pod => pod.Workload));
            Assert.Distinct(round.Select(pod => shardOf[pod.Name]));
            Assert.True(round.Length == 1 || 2 * (voters - failed - round.Length) > voters);
            foreach (var pod in round.Where(pod => pod.IsMaster))
                Assert.Single(left, other => other.Workload == pod.Workload);
            foreach (var step in RolloutPlan.Steps(round).TakeWhile(_ => !Rarely()))
            {
                Assert.True(step.Length == 1 || !step.Any(pod => pod.IsMaster));
                Assert.Equal(step.Length, left.RemoveAll(pod => step.Any(one => one.Name == pod.Name)));
            }
        }

        bool Rarely() => random.Next(40) == 0;
    }
}
