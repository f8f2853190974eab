// Two classes side by side keep two cores busy. The pods and writers of a third class would only slow the others down.
[assembly: CollectionBehavior(MaxParallelThreads = 2)]
[assembly: TestCollectionOrderer("RedisInfra.Tests.LargestClassFirst", "Lab.Tests")]
