name: tests

on: [push, pull_request]

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-24.04
    # The tests need Debian's builds of a browser and of etcd.
    container: debian:12
    env:
      LANG: C.UTF-8
      # The cache looks in HOME, but Maven downloads into the home folder of root.
      HOME: /root
    timeout-minutes: 45
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git gpg gpg-agent libatomic1 procps unzip
      - uses: actions/checkout@v7.0.1
      - run: git config --global --add safe.directory "$PWD"
      - uses: ./.github/actions/java
      - uses: actions/setup-node@v7.0.0
        with:
          node-version: 26
      - run: .ci/run

  # The README's two commands, as a user runs them.
  readme:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7.0.1
      - uses: ./.github/actions/java
      - run: env -u CI ./quorate verify
      - run: env -u CI mvn -B verify

  # Its bash is from 2007, and its tools are BSD's.
  macos:
    runs-on: macos-15
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7.0.1
      - uses: ./.github/actions/java
      - run: /bin/bash quorate demo
      - name: A second command builds nothing
        run: /bin/bash quorate show raft 2> errors && ! grep . errors
