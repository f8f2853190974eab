// Lab tests wait for pods more than they compute, so three classes side by side keep two cores busy.
[assembly: CollectionBehavior(MaxParallelThreads = 3)]
