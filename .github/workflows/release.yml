# Runs every test, and makes a release with the site's archive, the single file and the netsplit command. See docs/use/publish.md.
name: Make a release

on:
  push:
    tags: ["v*"]
  workflow_dispatch:
    inputs:
      tag:
        description: The new release's tag, which is v and the version in Cargo.toml
        required: true

permissions: {}

# Two runs for one tag take turns, and the second replaces the files of the first.
concurrency:
  group: release-${{ inputs.tag || github.ref_name }}
  cancel-in-progress: false

env:
  TAG: ${{ inputs.tag || github.ref_name }}

defaults:
  run:
    shell: bash

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Compare the tag with the version
        run: ./.ci/check-tag "$TAG"

  # A run that is started by hand has no tag yet. GitHub can refuse to tag a commit that is no longer a branch's head, so this
  # doesn't wait for the tests. A tag that a workflow creates starts no second run.
  tag:
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      contents: write
    steps:
      - name: Create the tag unless it exists
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          if ! gh api "repos/$GH_REPO/git/ref/tags/$TAG" --silent 2> /dev/null; then
            gh api "repos/$GH_REPO/git/refs" -f ref="refs/tags/$TAG" -f sha="$GITHUB_SHA" --silent
          fi

  test:
    needs: version
    uses: ./.github/workflows/test.yml
    with:
      all: true
    permissions:
      contents: read

  site:
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: make package-site
      - uses: actions/upload-artifact@v7
        with:
          name: package-site
          path: target/packages/
          if-no-files-found: error

  command:
    needs: version
    strategy:
      fail-fast: false
      matrix:
        include:
          # With musl the command is linked statically, so it doesn't need the runner's version of glibc.
          - { os: ubuntu-24.04, target: x86_64-unknown-linux-musl }
          - { os: macos-15, target: aarch64-apple-darwin }
          - { os: windows-2025, target: x86_64-pc-windows-msvc }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
        with:
          site: "false"
      - run: rustup target add ${{ matrix.target }}
      # The command's allocator for musl is written in C.
      - if: endsWith(matrix.target, '-musl')
        run: sudo apt-get update && sudo apt-get install -y musl-tools
      - run: .ci/package-cli target/packages ${{ matrix.target }}
      - uses: actions/upload-artifact@v7
        with:
          name: package-command-${{ matrix.os }}
          path: target/packages/
          if-no-files-found: error

  # Only this job and `tag` may write, and neither runs any of the repository's code.
  attach:
    needs: [tag, test, site, command]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          # After a rerun, the artifacts also include the screenshots of the tests that failed.
          pattern: package-*
          path: packages
          merge-multiple: true
      # GitHub may lock a release once it is published. `gh release create` therefore uploads to a draft, and publishes it last.
      - name: Create the release with its files
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          tagged=$(gh api "repos/$GH_REPO/commits/tags/$TAG" --jq .sha)
          if [ "$tagged" != "$GITHUB_SHA" ]; then
            echo "::error::The tag $TAG names another commit than the one that was built. Raise the version, and use its tag."
            exit 1
          elif ! gh release view "$TAG" > /dev/null; then
            gh release create "$TAG" packages/* --verify-tag --generate-notes
          elif ! gh release upload "$TAG" packages/* --clobber; then
            echo "::error::The files couldn't be added to the release $TAG. If it is immutable, raise the version and use its tag."
            exit 1
          fi
