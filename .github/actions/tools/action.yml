name: Install the pinned tools
description: Every job that compiles uses these, so that what is published is built like what was tested.

inputs:
  site:
    description: Whether the job builds the site, and not only the command
    default: "true"

runs:
  using: composite
  steps:
    # Not the image's newest Rust, because a new release can break an untouched fork, if only by a new lint.
    - name: Install the Rust version that Cargo.toml names
      shell: bash
      run: |
        version=$(sed -n 's/^rust-version = "\(.*\)".*/\1/p' Cargo.toml)
        rustup toolchain install "$version" --no-self-update --profile minimal --component clippy,rustfmt
        rustup default "$version"
    - uses: actions/setup-node@v6
      with:
        node-version: 22.22.0
        package-manager-cache: false
    # The set-up takes actionlint, cargo-deny, Trunk and wasm-opt from conda-forge. Chromium is in the image.
    - if: inputs.site == 'true'
      uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    # If these downloads failed during the build, make would fall back on other versions.
    - if: inputs.site == 'true'
      shell: bash
      run: |
        rustup target add wasm32-unknown-unknown
        .ci/setup/wasm-opt .tools/wasm-opt
