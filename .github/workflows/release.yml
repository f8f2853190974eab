# Publishes the packages, the programs, the image of twemproxy and the site for a tag such as v1.2.3: docs/release.md.
# Started by hand, the workflow is a dry run, which does everything except publishing.
name: Release
on:
  push:
    tags: ["v*"]
  workflow_dispatch:
permissions: {}
concurrency: release-${{ github.ref }}
defaults:
  run:
    shell: bash # with pipefail
env:
  # A dry run must be newer than the release from which it upgrades.
  TAG: ${{ github.ref_type == 'tag' && github.ref_name || 'v1.999.0-alpha.1' }}
  SITE_URL: https://${{ github.repository_owner }}.github.io/${{ github.event.repository.name }}
  REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
jobs:
  test:
    uses: ./.github/workflows/test.yml
    permissions:
      contents: read

  # Nothing is pushed before the release is approved, but the archive already has the digest that the packages name.
  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    outputs:
      name: ${{ steps.build.outputs.name }}
      digest: ${{ steps.build.outputs.digest }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: docker/setup-qemu-action@99012661954931238ded8c8b007157a8430204e1 # v4.4.0
        with:
          platforms: arm64
          cache-image: false
      - name: Build the image of twemproxy
        id: build
        run: |
          docker buildx create --use
          docker buildx build --platform linux/amd64,linux/arm64 --provenance=false \
            --label "org.opencontainers.image.source=$REPOSITORY_URL" \
            --output type=oci,dest=twemproxy.tar infra/images/twemproxy
          digest=$(tar -xOf twemproxy.tar index.json | jq --exit-status --raw-output '.manifests[0].digest')
          echo "name=ghcr.io/${GITHUB_REPOSITORY,,}/twemproxy" >> "$GITHUB_OUTPUT"
          echo "digest=$digest" >> "$GITHUB_OUTPUT"
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: image
          path: twemproxy.tar
          overwrite: true

  # This job runs the code of dependencies, so it has no secret and may write nothing.
  build:
    needs: image
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    env:
      PulumiSdk: official
      NuGetAudit: true
      # Named, so that the release fails if the compiler can't be restored.
      READY_TO_RUN: linux-x64 linux-arm64 osx-x64 osx-arm64 win-x64 win-arm64
    steps:
      # NuGet, Pulumi, Python and Docker all accept these versions, and NuGet doesn't rewrite them.
      - name: Check the tag
        run: |
          number='(0|[1-9][0-9]*)'
          if [[ ! $TAG =~ ^v$number\.$number\.$number(-(alpha|beta|rc)\.$number)?$ ]]; then
            echo "::error::The tag $TAG isn't like v1.2.3, v1.2.3-rc.1, v1.2.3-beta.1 or v1.2.3-alpha.1."
            exit 1
          fi
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # Another compiler gives the agent other bytes, which restarts all pods: docs/release.md#dependencies.
      # The SDK has its own folder, because global.json would prefer a newer SDK of the runner.
      - uses: actions/setup-dotnet@0f4a354dd5547a28c70b7853dbd95d5b67886e73 # v6.1.0
        with:
          dotnet-version: 11.0.100
        env:
          DOTNET_INSTALL_DIR: ${{ runner.temp }}/dotnet
      - name: Restore the locked packages
        run: dotnet restore .ci/dependencies --locked-mode
      - name: Build the packages and the programs
        run: |
          .ci/release release -p:Version="${TAG#v}" \
            -p:RepositoryUrl="$REPOSITORY_URL" -p:SiteUrl="$SITE_URL" \
            -p:PluginServer="github://api.github.com/$GITHUB_REPOSITORY" \
            -p:TwemproxyImage="$IMAGE:${TAG#v}@$DIGEST"
        env:
          IMAGE: ${{ needs.image.outputs.name }}
          DIGEST: ${{ needs.image.outputs.digest }}
      - name: Write the SBOM
        working-directory: .ci/dependencies
        run: |
          dotnet restore -p:PulumiSdk=official
          dotnet tool restore
          dotnet CycloneDX Dependencies.csproj --disable-package-restore --set-name RedisInfra \
            --set-version "${TAG#v}" --output-format json --output ../../release --filename sbom.cdx.json
      - uses: actions/upload-artifact@cf430e030ddbb5b0abf93d22962f4752f3646cd9 # v7.0.2
        with:
          name: release
          path: release
          overwrite: true

  site:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # For the pages of the C# API.
      - uses: actions/setup-dotnet@0f4a354dd5547a28c70b7853dbd95d5b67886e73 # v6.1.0
        with:
          dotnet-version: 11.0.x
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          environment-file: .ci/site/environment.yml
      - run: micromamba run --name site mkdocs build --config-file .ci/site/mkdocs.yml
      - uses: actions/upload-pages-artifact@184611a949513b20f61dfa428290541c8711cfdf # v5.0.1
        with:
          path: .ci/site/bin
          retention-days: 30 # as long as the release may wait for its approval

  # Uses the files that will be published, with the official Pulumi and the real images.
  smoke:
    needs: [image, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        upgrade: [false, true]
    env:
      PULUMI_BACKEND_URL: file://~
      PULUMI_CONFIG_PASSPHRASE: ""
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: release
          path: release
      - uses: actions/setup-dotnet@0f4a354dd5547a28c70b7853dbd95d5b67886e73 # v6.1.0
        with:
          dotnet-version: 11.0.x
      - uses: pulumi/actions@0ce33695f880624d4f27bd6db25e680c7df4d551 # v7.2.0
      - uses: helm/kind-action@ea822c7bf1874f08e5a491df991c228edffc3376 # v1.15.2
        with:
          cluster_name: kind
          config: tests/smoke/kind.yaml
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: image
      # "kind load" can't give an image a name with a digest, and that is the name for which the kubelet asks.
      - name: Load the image of twemproxy
        run: |
          for node in $(kind get nodes); do
            docker exec --interactive "$node" ctr --namespace k8s.io images import \
              --all-platforms --digests --base-name "$IMAGE" - < twemproxy.tar
          done
        env:
          IMAGE: ${{ needs.image.outputs.name }}
      # Outside of the checkout, because a tool inside a clone would use the clone's provider.
      - name: Install the tool and the provider
        run: |
          dotnet tool install RedisInfra.Cli --version "${TAG#v}" --source "$PWD/release/packages" \
            --tool-path "$RUNNER_TEMP/tool"
          echo "$RUNNER_TEMP/tool" >> "$GITHUB_PATH"
          pulumi plugin install resource redisinfra "${TAG#v}" \
            --file "release/programs/pulumi-resource-redisinfra-$TAG-linux-amd64.tar.gz"
      - name: Check the schema
        working-directory: ${{ runner.temp }}
        run: |
          pulumi package get-schema "redisinfra@${TAG#v}" \
            | jq --exit-status '"v" + .version == env.TAG and (.pluginDownloadURL | endswith(env.GITHUB_REPOSITORY))'
      - name: Deploy a C# program
        run: tests/smoke/program.sh "$PWD/release/packages" "${TAG#v}"
      # The tag of a release that has failed doesn't count, and neither does a release from another branch.
      - name: Install the previous release, if there is one
        if: matrix.upgrade
        run: |
          published=$(gh release list --exclude-drafts --limit 1000 --json tagName --jq '.[].tagName')
          for previous in $published; do
            [ "$previous" != "$TAG" ] || continue
            git merge-base --is-ancestor "$previous" HEAD || continue
            gh release download "$previous" --pattern 'RedisInfra.Cli.*.nupkg' --dir "$RUNNER_TEMP/packages"
            dotnet tool install RedisInfra.Cli --version "${previous#v}" --source "$RUNNER_TEMP/packages" \
              --tool-path "$RUNNER_TEMP/previous"
            git checkout "$previous" -- tests/smoke/Pulumi.smoke.yaml
            echo "PREVIOUS=$RUNNER_TEMP/previous/redisinfra" >> "$GITHUB_ENV"
            break
          done
        env:
          GH_TOKEN: ${{ github.token }}
      - name: Let twemproxy use its default image
        run: yq --inplace 'del(.config["redis-infra:images"])' tests/smoke/Pulumi.smoke.yaml
      - name: Deploy and change each topology
        if: ${{ !matrix.upgrade || env.PREVIOUS }}
        run: tests/smoke/topologies.sh
      - if: failure()
        run: kubectl describe pods --all-namespaces

  # This job may write and publish to NuGet, so it runs no code of the repository. Each step can be run again: it adds
  # what is missing, and keeps what is already published.
  publish:
    if: github.event_name == 'push'
    needs: [test, image, site, smoke]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: release
    permissions:
      contents: write
      id-token: write
      attestations: write
      packages: write
    env:
      GH_REPO: ${{ github.repository }}
    steps:
      - name: Check the settings
        run: |
          : "${NUGET_USER:?The variable NUGET_USER is missing. Add it, and run this job again.}"
        env:
          NUGET_USER: ${{ vars.NUGET_USER }}
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: release
      - uses: actions/setup-dotnet@0f4a354dd5547a28c70b7853dbd95d5b67886e73 # v6.1.0
        with:
          dotnet-version: 11.0.x
      # On most of GitHub's plans, only public repositories have attestations.
      - name: Attest the provenance
        if: github.event.repository.private == false
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: |
            packages/*
            programs/*
            *.json
      - uses: actions/download-artifact@9000827ccba6bdab643e8b6fd33ac0654aef8333 # v8.0.2
        with:
          name: image
      # The image comes first, because the packages and the programs name it.
      - name: Publish the image of twemproxy
        run: |
          skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          skopeo copy --all --preserve-digests oci-archive:twemproxy.tar "docker://$IMAGE:${TAG#v}"
          if [ "$IS_PRIVATE" = false ] && ! skopeo inspect --no-creds --raw "docker://$IMAGE@$DIGEST"; then
            echo "::error::Users can't pull $IMAGE. Make the package public, and run this job again."
            exit 1
          fi
        env:
          IMAGE: ${{ needs.image.outputs.name }}
          DIGEST: ${{ needs.image.outputs.digest }}
          IS_PRIVATE: ${{ github.event.repository.private }}
          TOKEN: ${{ github.token }}
      - name: Attest the image's provenance
        if: github.event.repository.private == false
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-name: ${{ needs.image.outputs.name }}
          subject-digest: ${{ needs.image.outputs.digest }}
      # The release is a draft until it has all files. It may already exist, if the tag was made on GitHub's website.
      - name: Publish the GitHub release
        run: |
          gh release view "$TAG" > /dev/null || gh release create "$TAG" --draft --verify-tag --generate-notes
          published=$(gh release view "$TAG" --json isDraft,assets \
            --jq 'select(.isDraft | not) | .assets[] | select(.state == "uploaded") | .name')
          for file in packages/* programs/* ./*.json; do
            grep -qxF "${file##*/}" <<< "$published" || gh release upload "$TAG" "$file" --clobber
          done
          [[ $TAG == *-* ]] && prerelease=true || prerelease=false
          gh release edit "$TAG" --draft=false --prerelease="$prerelease"
        env:
          GH_TOKEN: ${{ github.token }}
      # NuGet trusts this workflow, and gives it a key that is valid for an hour.
      - uses: NuGet/login@8d196754b4036150537f80ac539e15c2f1028841 # v1.2.0
        id: nuget
        with:
          user: ${{ vars.NUGET_USER }}
      # The packages come from the GitHub release, so that they match its provider even if the build was repeated.
      # RedisInfra.Cli only refers to the packages for each platform, and so follows them.
      - name: Publish the NuGet packages
        run: |
          gh release download "$TAG" --pattern '*nupkg' --dir published --clobber
          feed=$(dotnet nuget list source --format short | awk '/^E.* https:/ && !found++ { print $2 }')
          push() { dotnet nuget push "$@" --source "$feed" --api-key "$KEY" --skip-duplicate; }
          for package in published/RedisInfra.{Components.*,Cli.[a-z]*,Cli."${TAG#v}"}.nupkg; do
            push "$package" --no-symbols
          done
          push published/RedisInfra.Components.*.snupkg
        env:
          DOTNET_NOLOGO: true
          GH_TOKEN: ${{ github.token }}
          KEY: ${{ steps.nuget.outputs.NUGET_API_KEY }}

  publish-site:
    needs: publish
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    environment: github-pages
    permissions:
      pages: write
      id-token: write
    steps:
      - uses: actions/deploy-pages@368f82528645a54fb793d4d04e342629a3f51346 # v5.0.1
