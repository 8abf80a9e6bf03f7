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
    # The set-up takes cargo-deny, Trunk and wasm-opt from conda-forge. Node and Chromium are in the image.
    - if: inputs.site == 'true'
      uses: mamba-org/setup-micromamba@v2
      with:
        init-shell: none
    # If these downloads failed during the build, make would fall back on other versions.
    - if: inputs.site == 'true'
      shell: bash
      run: |
        rustup target add wasm32-unknown-unknown
        .ci/setup/wasm-opt .tools/wasm-opt
