# Runs what .ci/run does, as three jobs side by side. docs/develop/build-and-test.md describes them.
name: Test

on:
  # release.yml calls this workflow for tags.
  push:
    branches: ["**"]
  pull_request:
  workflow_call:
    inputs:
      all:
        description: Run every test, as `make test ALL=1` does
        type: boolean
        default: false

permissions: {}

# A new commit makes the run of the previous one pointless.
concurrency:
  group: test-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: lints, goals: format lint }
          - { name: native tests, goals: test-native }
          - { name: browser tests, goals: browser-suite engines left-out }
    env:
      # Each job builds only once.
      CARGO_INCREMENTAL: "0"
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.all && 240 || 90 }}
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      # Caches the crates' sources and the compiled dependencies.
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ matrix.name }}
          cache-on-failure: true
      - run: make --keep-going ${{ matrix.goals }} ${{ inputs.all && 'ALL=1' || 'SUITE=ci' }}
      - name: Keep the screenshots of a failed run
        if: failure() && matrix.name == 'browser tests'
        uses: actions/upload-artifact@v7
        with:
          name: screenshots
          path: tests/browser/out/*.png
          if-no-files-found: ignore
