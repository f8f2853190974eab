apiVersion: v2
name: valkey
version: 1.0.0
description: Behaves like the Valkey chart with its default values.
