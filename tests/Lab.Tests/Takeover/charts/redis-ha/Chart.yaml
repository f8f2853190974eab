apiVersion: v2
name: redis-ha
version: 1.0.0
description: Behaves like the chart redis-ha with a password and HAProxy.
