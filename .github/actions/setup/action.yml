name: Set up
description: Installs .NET, the Pulumi CLI and the tools of dotnet-tools.json, and writes the kubeconfig.
inputs:
  kubeconfig:
    description: The text of a kubeconfig. Stack files select its contexts.
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-dotnet@0f4a354dd5547a28c70b7853dbd95d5b67886e73 # v6.1.0
      with:
        dotnet-version: 11.0.x
    - uses: pulumi/actions@0ce33695f880624d4f27bd6db25e680c7df4d551 # v7.2.0
    - shell: bash
      run: dotnet tool restore
    - shell: bash
      env:
        TEXT: ${{ inputs.kubeconfig }}
      run: |
        umask 077
        printf '%s' "$TEXT" > "$RUNNER_TEMP/kubeconfig"
        echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
