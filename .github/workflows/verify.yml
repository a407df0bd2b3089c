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
    steps:
      - uses: actions/checkout@v5
        with:
          # Some tests read the releases from the history
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # Naming the shell turns pipefail on
      - shell: bash
        run: |
          mvn -B verify | tee "$RUNNER_TEMP/verify.log"
          .ci/reported_counts.py "$RUNNER_TEMP/verify.log"
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: "*/target/*-reports"

  # The README's first run, and the Python tests that need no framework. .ci/python runs the others
  smoke:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/setup-python@v6
        with:
          python-version-file: .python-version
      - shell: bash
        run: |
          first=$(grep -m 1 '^[$] bin/garrison train' README.md | cut -c 3-)
          bash -c "$first" | tee "$RUNNER_TEMP/first.log"
          grep -Eq '^result: .* top1-X-acc=0\.9[4-9]' "$RUNNER_TEMP/first.log"
      - run: |
          mvn -B -q package -DskipTests
          pip install './python[rules,site]' pytest==9.2.0 pytest-timeout==2.5.0 pandas==3.1.2
          pytest -m 'not long' python/tests/test_{rule,attack,codecs,home}.py
