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
    env:
      PulumiSdk: stand-ins
    steps:
      - run: |
          apt-get update
          apt-get install -y ca-certificates curl git libicu72 procps
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
        with:
          dotnet-version: 11.0.x
      # Only conda-forge has some of the tested versions of Redis, and a skipped test is a failure here.
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
          generate-run-shell: false
      # Debian's Node.js 18 is too old for the client libraries that the tests use.
      - name: Install Node.js
        run: |
          micromamba create --yes --quiet --prefix "$HOME/node" --channel conda-forge nodejs=26
          echo "$HOME/node/bin" >> "$GITHUB_PATH"
      - run: ./redisinfra test all --no-lab

  macos:
    runs-on: macos-15
    timeout-minutes: 45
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
          dotnet-version: 11.0.x
      - run: ./redisinfra test unit
      - name: Build the command, and preview without a cluster
        run: ./redisinfra preview --stack dev
      - name: Build the packages and the provider
        run: PLATFORMS=osx-arm64 .ci/release "$RUNNER_TEMP/release" -p:RunAnalyzers=false
