# Attaches the site's archive, the single file and the netsplit command to a release. See docs/use/publish.md.
name: Attach files to a release

on:
  push:
    tags: ["v*"]
  release:
    types: [published]

permissions: {}

# Publishing a release with a new tag sends both events. The two runs take turns, and the second replaces the files of the first.
concurrency:
  group: release-${{ github.ref }}
  cancel-in-progress: false

defaults:
  run:
    shell: bash

jobs:
  site:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: make package-site
      - uses: actions/upload-artifact@v7
        with:
          name: site
          path: target/packages/
          if-no-files-found: error

  command:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: .ci/package-cli target/packages
      - uses: actions/upload-artifact@v7
        with:
          name: command-${{ matrix.os }}
          path: target/packages/
          if-no-files-found: error

  # The only job that may write. It runs none of the repository's code.
  attach:
    needs: [site, command]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          path: packages
          merge-multiple: true
      - name: Attach the files, and create the release if there is only a tag
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
          TAG: ${{ github.event.release.tag_name || github.ref_name }}
        run: |
          if gh release view "$TAG" > /dev/null; then
            gh release upload "$TAG" packages/* --clobber
          else
            gh release create "$TAG" packages/* --verify-tag --generate-notes
          fi
