# Deploys each stack after a merge, one after another. Protect the environments first: docs/how-to/production.md.
name: Deploy
on:
  push:
    branches: [main]
permissions: {}
concurrency: deploy
jobs:
  deploy:
    if: vars.STACKS != ''
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    strategy:
      max-parallel: 1
      matrix:
        stack: ${{ fromJSON(vars.STACKS) }}
    environment: ${{ matrix.stack }}
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - run: dotnet redisinfra up --yes --stack "$STACK" --fail-on data-loss
        env:
          STACK: ${{ matrix.stack }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
