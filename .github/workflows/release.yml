# Publishes the packages, the provider and the image of twemproxy for a tag such as v1.2.3: docs/how-to/release.md.
name: Release
on:
  push:
    tags: ["v*"]
permissions: {}
jobs:
  test:
    uses: ./.github/workflows/test.yml
    permissions:
      contents: read

  # It runs the code of dependencies, so it has no secret and may write nothing.
  build:
    needs: test
    runs-on: ubuntu-24.04
    permissions:
      contents: read
    env:
      PulumiSdk: official
      NuGetAudit: true
      # Named, so that the release fails if the compiler can't be restored.
      READY_TO_RUN: linux-x64 linux-arm64 osx-x64 osx-arm64 win-x64 win-arm64
    steps:
      - uses: actions/checkout@fbc6f3992d24b796d5a048ff273f7fcc4a7b6c09 # v5.1.0
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
        with:
          dotnet-version: 10.0.x
      - run: dotnet restore .ci/dependencies --locked-mode
      - run: |
          .ci/release release -p:Version="${GITHUB_REF_NAME#v}" \
            -p:RepositoryUrl="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
            -p:PluginServer="github://api.github.com/$GITHUB_REPOSITORY"
      - working-directory: .ci/dependencies
        run: |
          dotnet tool restore
          dotnet CycloneDX Dependencies.csproj --disable-package-restore --set-name RedisInfra \
            --set-version "${GITHUB_REF_NAME#v}" --output-format json --output ../../release --filename sbom.cdx.json
      - name: Build the image of twemproxy
        run: |
          docker build --tag twemproxy infra/images/twemproxy
          docker run --rm twemproxy sh -c 'nutcracker --version && haproxy -v'
          docker save --output release/twemproxy.tar twemproxy
      - uses: actions/upload-artifact@bbbca2ddaa5d8feaa63e36b76fdaad77386f024f # v7.0.0
        with:
          name: release
          path: release

  # It has the rights and the key, so it runs no code of the repository.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    environment: release
    permissions:
      contents: write
      id-token: write
      attestations: write
      packages: write
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
      - uses: actions/setup-dotnet@26b0ec14cb23fa6904739307f278c14f94c95bf1 # v5.4.0
        with:
          dotnet-version: 10.0.x
      - name: Attest the provenance
        uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: |
            packages/*
            provider/*
            sbom.cdx.json
      - run: gh release create "$GITHUB_REF_NAME" packages/* provider/* sbom.cdx.json --verify-tag --generate-notes
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
      - name: Publish the image of twemproxy
        run: |
          image="$REGISTRY/${GITHUB_REPOSITORY,,}/twemproxy:${GITHUB_REF_NAME#v}"
          docker load --input twemproxy.tar
          docker tag twemproxy "$image"
          docker login "$REGISTRY" --username "$GITHUB_ACTOR" --password-stdin <<< "$TOKEN"
          docker push "$image"
        env:
          REGISTRY: ${{ vars.IMAGE_REGISTRY }}
          TOKEN: ${{ github.token }}
      # Last, because a package can't be taken back, and it names the provider's files.
      - run: dotnet nuget push "packages/*.nupkg" --source "$SOURCE" --api-key "$KEY"
        env:
          SOURCE: ${{ vars.NUGET_SOURCE }}
          KEY: ${{ secrets.NUGET_API_KEY }}
