# Builds the files of a release for a tag. A maintainer publishes them from the run's artifact.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    container:
      image: debian:12
      options: --privileged --init # the web app is compiled in a chroot
    steps:
      - name: Install git, and upgrade to the versions whose sources Debian offers
        run: |
          apt-get update
          apt-get upgrade -y
          apt-get install -y --no-install-recommends git ca-certificates
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
      - uses: ./.github/actions/tools
      - run: helper/packaging/release.sh "$GITHUB_REF_NAME"
      - uses: actions/upload-artifact@v6
        with:
          name: etcdlab-${{ github.ref_name }}
          path: build/dist
          compression-level: 0
