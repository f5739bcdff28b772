name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'

permissions:
  contents: read

env:
  FOR: ${{ github.event_name == 'schedule' && '--release' || '' }}

jobs:
  stages:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
      - id: list
        run: |
          names=$(.ci/run --list ${FOR:+"$FOR"})
          echo "names=$names" >>"$GITHUB_OUTPUT"

  stage:
    name: ${{ matrix.stage }}
    needs: stages
    strategy:
      fail-fast: false
      matrix:
        stage: ${{ fromJSON(needs.stages.outputs.names) }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    # .ci/install names Debian's packages, and the tests make namespaces and mounts.
    container:
      image: debian:12
      options: --privileged --init
    steps:
      - name: Install Java, Maven and git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git maven openjdk-17-jdk-headless procps python3 unzip zip
          git config --global --add safe.directory '*'
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # earlier releases are built from the history
      - if: github.event_name == 'schedule'
        uses: mamba-org/setup-micromamba@v2
      - run: .ci/run ${{ matrix.stage }}
        env:
          RAN: /tmp/ran-${{ matrix.stage }}
      - uses: actions/upload-artifact@v4
        with:
          name: ran-${{ matrix.stage }}
          path: /tmp/ran-${{ matrix.stage }}
          retention-days: 1

  every-test-has-run:
    needs: stage
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v5
        with:
          pattern: ran-*
          path: /tmp/ran
          merge-multiple: true
      - run: |
          cat /tmp/ran/* >/tmp/classes
          .ci/run --check-classes /tmp/classes ${FOR:+"$FOR"}

  newest-java:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: mvn -B verify
