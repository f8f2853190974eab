name: Set up
description: Installs .NET, the Pulumi CLI and the tools of dotnet-tools.json, and writes the kubeconfig.
inputs:
  kubeconfig:
    description: The text of a kubeconfig. Stack files select its contexts.
    required: true
runs:
  using: composite
  steps:
    - uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
      with:
        dotnet-version: 11.0.x
    - uses: pulumi/actions@8582a9e8cc630786854029b4e09281acd6794b58 # v6.6.1
    - shell: bash
      run: dotnet tool restore
    - shell: bash
      env:
        TEXT: ${{ inputs.kubeconfig }}
      run: |
        umask 077
        printf '%s' "$TEXT" > "$RUNNER_TEMP/kubeconfig"
        echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
