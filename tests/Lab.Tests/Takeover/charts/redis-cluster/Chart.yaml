apiVersion: v2
name: redis-cluster
version: 1.0.0
description: Behaves like Bitnami's chart redis-cluster.
