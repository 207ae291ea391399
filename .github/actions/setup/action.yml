name: Set up Java and Maven
description: Installs a JDK and the Maven version that the build requires.
inputs:
  java-version:
    description: The feature version of the JDK.
    default: "25"
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: ${{ inputs.java-version }}
        check-latest: true
        cache: maven
    # The runner's own Maven may be older. It downloads the new one outside the checkout, whose pom would reject it.
    - shell: bash
      working-directory: ${{ runner.temp }}
      run: |
        mvn -q -B dependency:unpack -Dartifact=org.apache.maven:apache-maven:3.10.3:zip:bin -DoutputDirectory=.
        echo "$RUNNER_TEMP/apache-maven-3.10.3/bin" >>"$GITHUB_PATH"
