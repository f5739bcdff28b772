name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  stage:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    # .ci/install names Debian's packages, and the tests make namespaces and mounts.
    container:
      image: debian:12
      options: --privileged --init
    strategy:
      fail-fast: false
      matrix:
        stages: [first-command ordinary oldest, integrations boot-3, slow, campaign, kit, release]
    steps:
      - name: Install Java, Maven and git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git maven openjdk-17-jdk-headless procps python3 unzip zip
          git config --global --add safe.directory '*'
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # earlier releases are built from the history
      - if: matrix.stages == 'release'
        uses: mamba-org/setup-micromamba@v2
      - run: .ci/run ${{ matrix.stages }}
