name: tests

on: [push, pull_request]

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-24.04
    # The tests need Debian's builds of a browser and of etcd.
    container: debian:12
    timeout-minutes: 90
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends git maven openjdk-17-jdk procps
      - uses: actions/checkout@v6.0.2
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/run
