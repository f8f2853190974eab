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
    timeout-minutes: 180
    permissions:
      contents: read
    # The tests install their servers from Debian's packages, and some mount a small file system to fill it.
    container:
      image: docker.io/library/debian:bookworm
      options: --init --shm-size=4g --cap-add SYS_ADMIN --security-opt apparmor=unconfined
    steps:
      - run: |
          apt-get update
          apt-get install -y ca-certificates curl git libicu72 procps
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # A test compares the samples with their history.
      - uses: actions/setup-dotnet@0f4a354dd5547a28c70b7853dbd95d5b67886e73 # v6.1.0
        with:
          dotnet-version: 11.0.x
      # Only conda-forge has some of the tested versions of Redis, and a skipped test is a failure here.
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          init-shell: none
          generate-run-shell: false
      # Debian's Node.js 18 is too old for the client libraries that the tests use.
      - name: Install Node.js
        run: |
          micromamba create --yes --quiet --prefix "$HOME/node" --channel conda-forge nodejs=26
          echo "$HOME/node/bin" >> "$GITHUB_PATH"
      - run: ./redisinfra test all --no-lab

  # What a newcomer runs. With PulumiSdk set, a failed download is an error, and doesn't lead to the stand-ins.
  official:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    env:
      PulumiSdk: official
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@0f4a354dd5547a28c70b7853dbd95d5b67886e73 # v6.1.0
        with:
          dotnet-version: 11.0.x
      - uses: helm/kind-action@ea822c7bf1874f08e5a491df991c228edffc3376 # v1.15.2
        with:
          cluster_name: kind
      - name: Remove the runner's Pulumi, so that the first command has to install one
        run: sudo rm -f /usr/local/bin/pulumi*
      - run: ./redisinfra up --stack dev --yes
      - run: ./redisinfra status --stack dev
      - run: ./redisinfra destroy --stack dev --yes
      - if: failure()
        run: kubectl describe pods
      - uses: pulumi/actions@0ce33695f880624d4f27bd6db25e680c7df4d551 # v7.2.0
        with:
          pulumi-version: latest
      # This category has the tests that start the whole command.
      - name: Test the command line with the newest Pulumi CLI
        run: dotnet test tests/RedisInfra.Cli.Tests --configuration Release --filter Category=Default

  macos:
    runs-on: macos-15
    timeout-minutes: 60
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@0f4a354dd5547a28c70b7853dbd95d5b67886e73 # v6.1.0
        with:
          dotnet-version: 11.0.x
      - run: brew install redis
      - run: ./redisinfra test --no-lab
      - name: Build the command, and preview without a cluster
        run: PulumiSdk=official ./redisinfra preview --stack dev
      - name: Build the packages and the provider
        run: PulumiSdk=official PLATFORMS=osx-arm64 .ci/release "$RUNNER_TEMP/release" -p:RunAnalyzers=false
