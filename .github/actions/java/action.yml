name: Java and Maven
description: Puts the JDK and the Maven that Quorate needs on the path

runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6.3.0
      with:
        distribution: temurin
        java-version: 25
        cache: maven
    - run: .mvn/mvnw -B -v | sed -n 's|^Maven home. \(.*\)|\1/bin|p' >> "$GITHUB_PATH"
      shell: bash
