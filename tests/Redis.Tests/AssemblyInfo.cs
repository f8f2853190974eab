// They wait for servers about half of the time, so four classes side by side keep two cores busy.
[assembly: CollectionBehavior(MaxParallelThreads = 4)]
[assembly: TestCollectionOrderer("RedisInfra.Tests.LargestClassFirst", "Redis.Tests")]
