# Runs all tests, and deploys each topology with the real images, which the lab doesn't have.
name: Nightly
on:
  schedule:
    - cron: 0 1 * * *
  workflow_dispatch:
permissions: {}
jobs:
  # The soak tests are divided, because a job ends after 6 hours.
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 355
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: all }
          - { name: walk, minutes: 300 }
          - { name: soak, filter: FullyQualifiedName~.Reliability. }
          - { name: soak, filter: FullyQualifiedName~.Placement. }
          - { name: soak, filter: "FullyQualifiedName!~.Reliability.&FullyQualifiedName!~.Placement." }
    # The lab needs Debian 12, root, the machine's cgroups, and a folder that isn't on overlayfs.
    container:
      image: docker.io/library/debian:bookworm
      options: --privileged --cgroupns=host --init
      volumes: [/lab]
    env:
      LAB_HOME: /lab
      NAME: ${{ matrix.name }}
      FILTER: ${{ matrix.filter }}
      MINUTES: ${{ matrix.minutes }}
    steps:
      - run: |
          apt-get update
          apt-get install -y ca-certificates curl git libicu72 procps
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0 # The upgrade's tests build the baseline.
      - uses: actions/setup-dotnet@0f4a354dd5547a28c70b7853dbd95d5b67886e73 # v6.1.0
        with:
          dotnet-version: 11.0.x
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          init-shell: none
          generate-run-shell: false
      # Debian's Node.js 18 is too old for the client libraries that the tests use.
      - name: Install Node.js
        run: |
          micromamba create --yes --quiet --prefix "$HOME/node" --channel conda-forge nodejs=26
          echo "$HOME/node/bin" >> "$GITHUB_PATH"
      - run: ./redisinfra test "$NAME" ${FILTER:+--filter "$FILTER"} ${MINUTES:+--minutes "$MINUTES"}

  smoke:
    runs-on: ${{ matrix.runner || 'ubuntu-24.04' }}
    timeout-minutes: 60
    permissions:
      contents: read
    # First the default images on x64 and ARM, and then the newest version of each engine on the newest Kubernetes.
    strategy:
      fail-fast: false
      matrix:
        include:
          - { engine: redis }
          - { engine: redis, runner: ubuntu-24.04-arm }
          - { engine: redis, newest: "docker.io/library/redis:latest" }
          - { engine: valkey, newest: "docker.io/valkey/valkey:latest" }
    env:
      ENGINE: ${{ matrix.engine }}
      PulumiSdk: official
      PULUMI_BACKEND_URL: file://~
      PULUMI_CONFIG_PASSPHRASE: ""
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@0f4a354dd5547a28c70b7853dbd95d5b67886e73 # v6.1.0
        with:
          dotnet-version: 11.0.x
      - uses: pulumi/actions@0ce33695f880624d4f27bd6db25e680c7df4d551 # v7.2.0
        with:
          pulumi-version: latest
      # Each release of kind runs the newest Kubernetes of its time.
      - name: Find the newest versions
        id: newest
        if: matrix.newest
        run: |
          version=$(docker run --rm "$IMAGE" "$ENGINE-server" --version | grep -oP ' v=\K[0-9.]+')
          kind=$(gh release view --repo kubernetes-sigs/kind --json tagName --jq .tagName)
          echo "ENGINE_VERSION=$version" >> "$GITHUB_ENV"
          echo "kind=$kind" >> "$GITHUB_OUTPUT"
        env:
          IMAGE: ${{ matrix.newest }}
          GH_TOKEN: ${{ github.token }}
      - uses: helm/kind-action@ea822c7bf1874f08e5a491df991c228edffc3376 # v1.15.2
        with:
          version: ${{ steps.newest.outputs.kind }}
          cluster_name: kind
          config: tests/smoke/kind.yaml
      - run: |
          docker build --tag localhost/twemproxy:smoke infra/images/twemproxy
          kind load docker-image localhost/twemproxy:smoke
      - run: PATH="$PWD:$PATH" tests/smoke/topologies.sh
      - if: failure()
        run: kubectl describe pods --namespace smoke
