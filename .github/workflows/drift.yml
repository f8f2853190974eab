# Fails if something in Kubernetes or Redis isn't as declared any more, or couldn't be checked.
# The role "view" isn't enough for KUBECONFIG_READ: see "Rights of previews" in docs/production.md.
name: Drift
on:
  schedule:
    - cron: 0 5 * * *
  workflow_dispatch:
permissions:
  contents: read
jobs:
  drift:
    if: vars.STACKS != ''
    runs-on: ubuntu-24.04
    env:
      PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
      PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
      STACKS: ${{ vars.STACKS }}
    steps:
      - uses: actions/checkout@v5
        with:
          submodules: true
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG_READ }}
      - run: |
          for stack in $STACKS; do
            ./redisinfra preview --stack "$stack" --refresh --expect-no-changes --fail-on drift
          done
