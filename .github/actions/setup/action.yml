name: Set up Quorate
description: Puts the JDK, Maven and quorate on the path, and installs the toolkit for Maven. See docs/ci.md.

runs:
  using: composite
  steps:
    # Here "./" means the user's repository, so this action cannot use the action "java" beside it.
    - uses: actions/setup-java@v6.3.0
      with:
        distribution: temurin
        java-version: 25
    # hashFiles() sees only the user's repository.
    - id: sources
      run: |
        cd "$GITHUB_ACTION_PATH/../../.."
        hash=$(find . -name .git -prune -o -type f -exec sha256sum {} + | LC_ALL=C sort | sha256sum)
        echo "hash=${hash%% *}" >> "$GITHUB_OUTPUT"
      shell: bash
    - uses: actions/cache@v6.1.0
      with:
        path: |
          ~/.cache/quorate-action
          ~/.m2/repository
          ~/.m2/wrapper
        key: quorate-${{ runner.os }}-${{ steps.sources.outputs.hash }}-${{ hashFiles('**/pom.xml') }}
        restore-keys: quorate-${{ runner.os }}-${{ steps.sources.outputs.hash }}-
    # A cache never changes, so each run saves its results under a new key. Each shard has its own.
    - uses: actions/cache@v6.1.0
      with:
        path: ~/.cache/quorate/checked
        key: quorate-results-${{ github.job }}-${{ strategy.job-index }}-${{ github.run_id }}
        restore-keys: quorate-results-${{ github.job }}-${{ strategy.job-index }}-
    - run: |
        "$GITHUB_ACTION_PATH/../../../.mvn/mvnw" -B -v | sed -n 's|^Maven home. \(.*\)|\1/bin|p' >> "$GITHUB_PATH"
      shell: bash
    - run: |
        "$GITHUB_ACTION_PATH/install" "${{ steps.sources.outputs.hash }}"
      shell: bash
