replicasPerShard: 0
