# Runs .ci/run: the lints and all tests. docs/develop/testing.md describes them.
name: Test

on:
  # pages.yml calls this workflow for main, and release.yml calls it for tags.
  push:
    branches-ignore: [main]
  pull_request:
  workflow_call:

permissions: {}

# A new commit makes the run of the previous one pointless.
concurrency:
  group: test-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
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
      - run: .ci/run
      - name: Keep the screenshots of a failed run
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots
          path: tests/browser/out/*.png
          if-no-files-found: ignore
