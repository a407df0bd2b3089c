name: verify

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    steps:
      - uses: actions/checkout@v5
        with:
          # Some tests read the releases from the history
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      # Naming the shell turns pipefail on
      - shell: bash
        run: |
          mvn -B verify | tee "$RUNNER_TEMP/verify.log"
          .ci/reported_counts.py "$RUNNER_TEMP/verify.log"
      - if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: test-reports-${{ matrix.java }}
          path: "*/target/*-reports"
