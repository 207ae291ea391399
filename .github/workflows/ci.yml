name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    # The image has Maven, Miniconda, Chrome and chromedriver.
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          # .ci/run clones this checkout.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          # The last one becomes the default; some processor tests need the other.
          java-version: |
            25
            17
          cache: maven
      - name: Install the Eclipse JDT language server
        run: |
          "$CONDA/bin/conda" create --quiet --yes --prefix "$RUNNER_TEMP/jdtls" --no-deps --override-channels --channel conda-forge jdtls=1.57.0
      - run: OTHER_JDK="$JAVA_HOME_25_X64" JDTLS_HOME="$RUNNER_TEMP/jdtls/libexec/jdtls" .ci/run
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports
          path: /tmp/wirecord-reports.*
