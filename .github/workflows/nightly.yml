name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  last-tier:
    runs-on: ubuntu-24.04
    container: debian:12
    env:
      LANG: C.UTF-8
      # The cache looks in HOME, but Maven downloads into the home folder of root.
      HOME: /root
    timeout-minutes: 240
    steps:
      - run: apt-get update && apt-get install -y --no-install-recommends ca-certificates curl git gpg gpg-agent procps unzip
      - uses: actions/checkout@v7.0.1
      - run: git config --global --add safe.directory "$PWD"
      - uses: ./.github/actions/java
      - uses: mamba-org/setup-micromamba@v3.2.1
      - run: .ci/full

  search:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        protocol: [raft, multi-paxos, zab]
    env:
      PROTOCOL: ${{ matrix.protocol }}
    steps:
      - uses: actions/checkout@v7.0.1
      - uses: ./.github/actions/java
      # The number of the run is a new seed each night. A failure prints the command that repeats it.
      - run: ./quorate simulate "$PROTOCOL-complete" --walk --seed "$GITHUB_RUN_ID" --steps 10000000
      - run: ./quorate simulate "$PROTOCOL" --replicas --seed "$GITHUB_RUN_ID" --steps 300000
      - uses: actions/upload-artifact@v7.0.2
        if: failure()
        with:
          name: failure-of-${{ matrix.protocol }}
          path: |
            target/*.txt
            target/*.json*
