name: Test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions: {}
jobs:
  test:
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    env:
      PulumiSdk: stand-ins
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
        with:
          dotnet-version: 10.0.x
      - run: |
          sudo apt-get update
          sudo apt-get install -y redis-server redis-tools redis-redisearch nutcracker haproxy shellcheck
      - run: ./redisinfra test unit redis
