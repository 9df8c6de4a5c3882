# Calls the same scripts as a developer does, in containers of the Debian releases that etcdlab supports.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.script }} on ${{ matrix.image }}
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        include:
          - { image: "debian:12", script: .ci/run }
          - { image: "debian:13", script: test/run.sh default studies docs }
    container:
      image: ${{ matrix.image }}
      # The emulation tests create network namespaces and TUN devices. The init process reaps what killed tests leave behind.
      options: --privileged --init
    steps:
      - name: Install git, without which the checkout has no history
        run: |
          apt-get update
          apt-get install -y --no-install-recommends git ca-certificates
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the linters compare with released commits
      - uses: ./.github/actions/tools
      - run: ${{ matrix.script }}
