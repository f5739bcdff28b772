name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 360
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
      - run: .ci/run ${{ github.event_name == 'schedule' && '--release' || '' }}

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
