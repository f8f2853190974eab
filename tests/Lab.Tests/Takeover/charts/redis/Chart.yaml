apiVersion: v2
name: redis
version: 1.0.0
description: Behaves like Bitnami's chart redis, with or without Sentinel.
