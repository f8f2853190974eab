# Shows in each pull request what it does to data and pods.
# It runs the code of the pull request with the secrets of a stack. Protect the environments first:
# docs/how-to/pull-requests.md.
name: Preview
on: pull_request
permissions: {}
concurrency:
  group: preview-${{ github.event.number }}
  cancel-in-progress: true
jobs:
  preview:
    # A pull request from a fork has no secrets.
    if: vars.STACKS != '' && github.event.pull_request.head.repo.full_name == github.repository
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        stack: ${{ fromJSON(vars.STACKS) }}
    environment: ${{ matrix.stack }}-preview
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          kubeconfig: ${{ secrets.KUBECONFIG }}
      - run: |
          trap 'cat "$STACK.md" >> "$GITHUB_STEP_SUMMARY"' EXIT
          dotnet redisinfra preview --stack "$STACK" --markdown "$STACK.md"
        env:
          STACK: ${{ matrix.stack }}
          PULUMI_BACKEND_URL: ${{ vars.PULUMI_BACKEND_URL }}
          PULUMI_CONFIG_PASSPHRASE: ${{ secrets.PULUMI_CONFIG_PASSPHRASE }}
          AWS_ACCESS_KEY_ID: ${{ secrets.AWS_ACCESS_KEY_ID }}
          AWS_SECRET_ACCESS_KEY: ${{ secrets.AWS_SECRET_ACCESS_KEY }}
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        if: (!cancelled()) # a refused change needs its comment most
        with:
          name: ${{ matrix.stack }}
          path: ${{ matrix.stack }}.md

  # The only job that may write. It runs no code of the pull request.
  comment:
    needs: preview
    if: (!cancelled()) && needs.preview.result != 'skipped'
    runs-on: ubuntu-24.04
    permissions:
      pull-requests: write
    steps:
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          path: effects
          merge-multiple: true
      - run: |
          for stack in $STACKS; do
            printf '\n### %s at %s\n' "$stack" "$COMMIT"
            cat "effects/$stack.md" || echo "Not checked: the preview didn't start, or wasn't approved."
          done | gh pr comment "$NUMBER" --edit-last --create-if-none --body-file -
        env:
          STACKS: ${{ join(fromJSON(vars.STACKS), ' ') }}
          COMMIT: ${{ github.event.pull_request.head.sha }}
          NUMBER: ${{ github.event.number }}
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
