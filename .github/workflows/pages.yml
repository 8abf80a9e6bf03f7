# Tests and builds the site, and publishes it on GitHub Pages. docs/use/publish.md says how to switch it on.
name: Publish the site

on:
  push:
    branches: [main]
  workflow_dispatch:
    inputs:
      skip-tests:
        description: Publish without running the tests
        type: boolean
        default: false

permissions: {}

# A deployment that has begun is left to finish. Of the runs that wait, only the newest is kept.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  test:
    if: ${{ !inputs.skip-tests }}
    uses: ./.github/workflows/test.yml
    permissions:
      contents: read

  build:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # This comes first, so that the run fails immediately if Pages is switched off.
      - id: pages
        uses: actions/configure-pages@v6
      - uses: ./.github/actions/tools
      - run: make build
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: [test, build]
    # Without this condition, skipping the tests would skip the deployment too.
    if: ${{ !cancelled() && needs.build.result == 'success' && (needs.test.result == 'success' || inputs.skip-tests) }}
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
