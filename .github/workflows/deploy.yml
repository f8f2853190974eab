# Deploys each stack after a merge, one after another. Protect the environments first: docs/how-to/pull-requests.md.
name: Deploy
on:
  push:
    branches: [main]
  # For a repair that must not wait for the other stacks.
  workflow_dispatch:
    inputs:
      stack:
        description: The stack to deploy
        required: true
permissions: {}
concurrency: deploy-${{ inputs.stack }}
jobs:
  deploy:
    if: >-
      vars.STACKS != '' && github.ref == 'refs/heads/main'
      && (!inputs.stack || contains(fromJSON(vars.STACKS), inputs.stack))
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    strategy:
      max-parallel: 1
      matrix:
        stack: ${{ fromJSON(inputs.stack && format('["{0}"]', inputs.stack) || vars.STACKS) }}
    environment: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - name: Refuse an older commit, which could revert a repair
        run: test "$(gh api "repos/$GITHUB_REPOSITORY/commits/main" --jq .sha)" = "$GITHUB_SHA"
        env:
          GH_TOKEN: ${{ github.token }}
      - run: dotnet redisinfra up --yes --stack "$STACK"
        env:
          STACK: ${{ matrix.stack }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
