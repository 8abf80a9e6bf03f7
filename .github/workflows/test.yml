# Runs .ci/run: the lints, and CI's selection of tests. docs/develop/build-and-test.md describes them.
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
          cache-on-failure: true
      - run: .ci/run ${{ inputs.all && 'ALL=1' || '' }}
      - name: Keep the screenshots of a failed run
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots
          path: tests/browser/out/*.png
          if-no-files-found: ignore
