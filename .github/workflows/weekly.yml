# Runs every test once a week, including those that CI leaves out. docs/develop/build-and-test.md describes them.
name: Test everything

on:
  schedule:
    - cron: "23 3 * * 1"
  workflow_dispatch:

permissions: {}

jobs:
  test:
    uses: ./.github/workflows/test.yml
    with:
      all: true
    permissions:
      contents: read
