# Builds the site, checks it briefly, and publishes it on GitHub Pages. It doesn't wait for test.yml.
# docs/use/publish.md says how to switch it on.
name: Publish the site

on:
  push:
    branches: [main]
  workflow_dispatch:
    inputs:
      skip-tests:
        description: Publish without checking the built site
        type: boolean
        default: false

permissions: {}

# A deployment that has begun is left to finish. Of the runs that wait, only the newest is kept.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  build:
    runs-on: ubuntu-24.04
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
      # Most commits to a fork change only its content, and then nothing has to be compiled.
      - id: code
        run: |
          digest=$(make programs-digest)
          echo "digest=$digest" >> "$GITHUB_OUTPUT"
      - id: programs
        uses: actions/cache/restore@v5
        with:
          key: programs-ubuntu-24.04-${{ steps.code.outputs.digest }}
          path: target/programs.tar
      - if: steps.programs.outputs.cache-hit == 'true'
        run: make restore-programs
      - if: steps.programs.outputs.cache-hit != 'true'
        uses: Swatinem/rust-cache@v2
      - if: steps.programs.outputs.cache-hit != 'true'
        run: make save-programs
      # Saved before the content is checked, so that correcting a mistake in a scene doesn't compile everything again.
      - if: steps.programs.outputs.cache-hit != 'true'
        uses: actions/cache/save@v5
        with:
          key: ${{ steps.programs.outputs.cache-primary-key }}
          path: target/programs.tar
      - run: make build
        env:
          SITE_URL: ${{ steps.pages.outputs.base_url }}
      - if: ${{ !inputs.skip-tests }}
        run: make test-smoke
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: build
    runs-on: ubuntu-24.04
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
