# Checks the code without running it. Each check is a target of its own, so that `make --keep-going` reports every failure.

CODE_LINTS := lint-types lint-recorder-types lint-scripts lint-rust
OTHER_LINTS := lint-dependencies lint-workflows lint-docs
.PHONY: lint-code shared-lint-tools $(CODE_LINTS) $(OTHER_LINTS)

format: have-rust
	@$(STAGE) 'formatting' cargo fmt --all --check

lint: lint-code $(OTHER_LINTS)
	$(SUMMARY)

lint-code: $(CODE_LINTS)

# The tests need these too, so `.ci/run` sets them up before it runs both side by side.
shared-lint-tools: $(NODE_MODULES) $(CODEMIRROR)

lint-types: $(NODE_MODULES) $(CODEMIRROR)
	@$(STAGE) 'tsc' tests/browser/node_modules/.bin/tsc --project tests/browser

lint-recorder-types: $(NODE_MODULES) $(REAL_CLIENTS)
	@$(STAGE) 'tsc, the recorder' tests/browser/node_modules/.bin/tsc --project tests/real-systems

lint-scripts: $(NODE_MODULES)
	@$(STAGE) 'ESLint' tests/browser/node_modules/.bin/eslint --config tests/browser/eslint.config.mjs static src/tools tests/browser tests/real-systems

lint-rust: have-rust
	@$(STAGE) 'clippy' cargo clippy $(LOCKED) --workspace --all-targets --all-features --keep-going -- -D warnings

lint-dependencies: $(DENY)
	@deny=$$(cat $(DENY)); [ -z "$${deny}$(CI)" ] || $(STAGE) 'dependencies' "$${deny:-cargo-deny}" $(LOCKED) check --hide-inclusion-graph bans licenses sources

# actionlint would also run ShellCheck and Pyflakes, but only on machines that have them.
lint-workflows: $(ACTIONLINT)
	@[ ! -f $(ACTIONLINT) ] || $(STAGE) 'actionlint' "$$(cat $(ACTIONLINT))" -shellcheck= -pyflakes= .github/workflows/*.yml

lint-docs: have-rust
	@RUSTDOCFLAGS='-D warnings' $(STAGE) 'rustdoc' cargo doc --quiet $(LOCKED) --workspace --all-features --no-deps --document-private-items --keep-going
