name: quorate
on: [push, pull_request]
permissions:
  contents: read
jobs:
  check:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7.0.1
      - uses: OWNER/quorate/.github/actions/setup@main
      - run: quorate check specs --timeout 10m
      - run: mvn -B test
