name: site

on:
  push:
    branches: [main]

permissions:
  contents: read
  pages: write
  id-token: write

concurrency: site

jobs:
  course:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    environment: github-pages
    steps:
      - uses: actions/checkout@v7.0.1
      - uses: ./.github/actions/java
      - run: ./quorate course --no-open target/site
      - uses: actions/upload-pages-artifact@v5.0.1
        with:
          path: target/site
      - uses: actions/deploy-pages@v5.0.1
