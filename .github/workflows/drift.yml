# Fails if something in Kubernetes or Redis isn't as declared any more, or couldn't be checked.
# Nobody approves these runs, so their environments must only accept the branch main: docs/how-to/pull-requests.md.
name: Drift
on:
  schedule:
    - cron: 0 5 * * *
  workflow_dispatch:
permissions: {}
jobs:
  drift:
    if: vars.STACKS != ''
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        stack: ${{ fromJSON(vars.STACKS) }}
    environment: ${{ matrix.stack }}-drift
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - run: dotnet redisinfra preview --stack "$STACK" --refresh --expect-no-changes --fail-on drift,unknown
        env:
          STACK: ${{ matrix.stack }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
