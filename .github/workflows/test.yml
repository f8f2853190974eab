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
    timeout-minutes: 120
    permissions:
      contents: read
    # Only root on Debian can install the tests' servers, including Redis 8 and Valkey 9.
    container:
      image: docker.io/library/debian:bookworm
      options: --init --shm-size=4g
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
          dotnet-version: 10.0.x
      # The tests install rclone and some versions of Redis with it.
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          init-shell: none
          generate-run-shell: false
      - run: ./redisinfra test all --no-lab
