# What a person types. Each set-up step is a file that is made once, when it is missing; all of them
# lie in .tools/ (and tests/*/node_modules), so deleting those folders undoes the set-up.

SHELL := bash
# Otherwise make looks for a built-in rule for each of thousands of source files.
MAKEFLAGS += --no-builtin-rules
# Where the set-up puts a Node if the machine's is missing or too old.
export PATH := $(CURDIR)/.tools/node/bin:$(PATH)

SETUP := .ci/setup
WASM32 := .tools/wasm32-$(or $(NETSPLIT_WASM),auto)
BINARYEN := .tools/binaryen
WASM_OPT := .tools/wasm-opt
SCRIPTING := .tools/scripting
QUICKJS := $(SCRIPTING)/node_modules/quickjs-wasi
ENGINE := $(SCRIPTING)/node_modules/.package-lock.json
EDITOR_TOOLS := .tools/editor
CODEMIRROR := $(EDITOR_TOOLS)/node_modules/.package-lock.json
NODE_MODULES := tests/browser/node_modules/.package-lock.json
CHROMIUM := .tools/chromium
DENY := .tools/cargo-deny
TRUNK := .tools/trunk
REAL_SYSTEMS := .tools/real-systems
REAL_CLIENTS := tests/real-systems/node_modules/.package-lock.json
WITH_WASM := $(SETUP)/with-wasm $(WASM32)

# Two sites of the same parts: one that is built fast and served here, and one that is built small and deployed.
SITE := target/site
DIST := dist
# The deployed site's modules, which take minutes, and all its files before they are packed into dist/.
OPTIMISED := target/optimised
UNPACKED := target/unpacked
PACKAGES := target/packages
# The simulator as a bare module, for the test that WebAssembly and native code agree to the last bit, and for the benchmark.
DEV_PROBE := target/netsplit-probe.wasm
RELEASE_PROBE := target/netsplit-probe-release.wasm
PAGES := -p netsplit-scenes-page -p netsplit-practice-page -p netsplit-exercise-page -p netsplit-lab-page
LAB_MODULES := netsplit-lab-page netsplit-worker
MODULES := netsplit-front netsplit-chapter1 netsplit-diagrams netsplit-leaderless netsplit-slider netsplit-practice-page netsplit-exercise-page netsplit-search $(LAB_MODULES)
# The results of the generator's slow steps: the packed glossary, its cache, and a stamp for the validated scenes. Both sites use them.
PACKED := target/packs
TERMS := $(PACKED)/terms.txt
VALIDATED := $(PACKED)/scenes-validated

# The content files below a folder, with spaces escaped. The folders are listed too, so that deleting a file counts as a change.
content = $(shell find $(1) -type d -o -name '[!.]*.toml' | sed 's/ /\\ /g')
SCENES := $(call content,static/chapters static/scenes)
RUNS := $(call content,static/runs)
LEVELS := $(call content,static/challenges)

# With the folders themselves, so that a deleted file counts as a change too.
CODE := Cargo.toml Cargo.lock $(shell find src \( -path src/tools/site -o -path src/site \) -prune -o -not -name '*.md' -print)
# The lab's examples and levels are compiled in.
CODE += static/examples.toml $(RUNS) $(LEVELS)
# So are the exercises.
EXERCISES := $(wildcard static/exercises static/exercises/* static/exercises/*/*)
CODE += $(EXERCISES)
# So is the recording of real systems, for the validation page.
CODE += $(wildcard $(addprefix tests/real-systems/,cases.json measurements.json differences.json))
# So are the puzzles, for grading.
PUZZLES := $(wildcard static/chapters/*/break-*.toml)
CODE += $(PUZZLES)
GENERATOR_CODE := Cargo.toml Cargo.lock index.html $(shell find $(addprefix src/,sim support protocols checkers scenario scripting pictures learning site))
# The generator has the Node API built in.
GENERATOR_CODE += static/exercises/node.d.ts

# make splits names at spaces, so no rule names a file by the checkout's absolute path, and spaces in this one are escaped.
NATIVE := $(subst $() ,\ ,$(or $(CARGO_TARGET_DIR),target))
# ALL=1 runs every test with all its seeds, which needs the optimised profile. So does the benchmark.
ALL :=
$(if $(filter-out 1,$(ALL)),$(error ALL is '$(ALL)'; expected 1))
export NETSPLIT_PROFILE ?= $(if $(ALL)$(filter bench,$(MAKECMDGOALS)),full,dev)
PROFILE_FOLDER := $(NETSPLIT_PROFILE:dev=debug)
GENERATOR := $(NATIVE)/$(PROFILE_FOLDER)/netsplit-site
GENERATE := $(GENERATOR) --cache $(PACKED)
# Cargo locks a target folder while it builds, so the programs that compile beside the lab have their own.
BESIDE := $(NATIVE)/tools
BINDGEN := $(BESIDE)/debug/netsplit-bindgen-tool
FRAME := $(BESIDE)/debug/netsplit-site-frame
CUTTER = cargo run --quiet $(LOCKED) -p netsplit-bindgen-tool --features split --bin netsplit-cutter --

# CI builds what Cargo.lock says or nothing; a person's new dependency updates the lock as usual.
LOCKED := $(if $(CI),--locked)
# The generator and the tests select the same packages as a plain `cargo test`, so that they enable the same features and compile each
# crate once. Naming one small test enables the features of the dev-dependencies too.
WORKSPACE := $(LOCKED) --workspace --profile $(NETSPLIT_PROFILE)
BUILD_GENERATOR := cargo build $(WORKSPACE) --test site-frame --bin netsplit-site
# At the lowest priority, it gets only the cores that the lab's compilation leaves idle.
BUILD_BESIDE := nice -n 19 cargo build $(LOCKED) --target-dir $(BESIDE) -p
# wasm-bindgen repeats an import's key for each of the lab's modules, which is harmless.
MINIFY := $(BINARYEN)/node_modules/.bin/esbuild --minify-whitespace --minify-identifiers --charset=utf8 --log-level=warning --allow-overwrite \
  --log-override:duplicate-object-key=silent
# Only in the browser: the command line stays built for speed.
SMALL := $(foreach crate,protocols=s checkers=s scenario=z,--config 'profile.release.package.netsplit-$(subst =,.opt-level=",$(crate))"')
FOR_RELEASE := --release --features netsplit-lab-page/split

# `$(STAGE) NAME COMMAND…` prints a command's duration. If the last goal is one of these, the run ends with a table of its stages.
STAGE := .ci/stage
LAST_GOAL := $(filter build check lint test test-%,$(lastword $(MAKECMDGOALS)))
ifeq ($(NETSPLIT_STAGES),)
export NETSPLIT_STAGES := $(if $(LAST_GOAL),$(shell mktemp))
SUMMARY = $(if $(filter $(LAST_GOAL),$@),@$(STAGE) --summary)
endif

.DEFAULT_GOAL := help
# What was half made is made anew.
.DELETE_ON_ERROR:
# The stages run in the order in which they are listed, and each uses all cores. The exception is in `lab-page`.
ifneq ($(MAKECMDGOALS),lab-parts)
.NOTPARALLEL:
endif
.PHONY: fuzz help serve lab-page lab-parts lab-module lab pages start-page site trunk-hook build previews package-site package-cli single assets unvalidated-assets size \
  check test engines swarm hunts levels bench setup format lint lint-code native-build test-native test-journeys test-browser test-release clean \
  real-systems have-rust have-node have-namespaces

help: ## Say what can be made (the default)
	@echo 'Netsplit: make one of'
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-13s %s\n", $$1, $$2 }' Makefile
	@echo 'The first build sets up its tools in .tools/ (some minutes); later ones start at once.'

serve: | have-rust have-node ## Build the site, serve it on this machine (PORT=8080), and show every change at once
	@MAKE='$(MAKE)' node src/tools/site/live.mjs $(SITE) $(or $(PORT),8080)

build: $(OPTIMISED)/netsplit-lab-page.js ## Build the static site into dist/, for any host (SITE_URL=https://…/ adds link previews and a sitemap)
	@rm -rf $(UNPACKED)
	@cp -R $(OPTIMISED) $(UNPACKED)
	@$(MAKE) --no-print-directory assets INTO=$(UNPACKED) ADDRESS="$$SITE_URL"
	@$(MINIFY) $(UNPACKED)/*.css $(UNPACKED)/drawings/*.css $(UNPACKED)/static/*.js --outdir=$(UNPACKED)
# Only the preview images need a browser.
	@[ -z "$$SITE_URL" ] || $(MAKE) --no-print-directory previews
	@$(STAGE) 'pack the site' node src/tools/site/pack.mjs $(UNPACKED) $(DIST)
	@echo 'The site is in dist/: any static host can serve it, from any path.'
	$(SUMMARY)

previews: $(NODE_MODULES) $(CHROMIUM)
	@$(STAGE) 'preview images' node src/tools/site/previews.mjs $(UNPACKED)

package-site: build ## Put the site's archive and the single file into target/packages/, as a release has them
	@mkdir -p $(PACKAGES)
	@tar -czf $(PACKAGES)/netsplit-site.tar.gz -C $(DIST) --exclude=.git .
	@cp $(DIST)/netsplit.html $(PACKAGES)/

package-cli: have-rust ## Put an archive of the netsplit command for this machine there too
	@.ci/package-cli $(PACKAGES)

single: build ## Build the whole site as one file that opens by a double click
	@echo 'The one file is $(DIST)/netsplit.html.'

size: build $(NODE_MODULES) $(CHROMIUM) ## Say what the deployed site weighs, file by file and crate by crate
	@node src/tools/site/size.mjs

# The percentage of their seeds that the random tests run.
SEED_PERCENT ?= $(if $(ALL),100,20)
export NETSPLIT_SEED_PERCENT := $(SEED_PERCENT)
# The same cases each time, so that a red test is about the change. `cargo test` by itself draws new ones.
export PROPTEST_RNG_SEED ?= 1
export NETSPLIT_CLI := $(or $(CARGO_TARGET_DIR),$(CURDIR)/target)/$(PROFILE_FOLDER)/netsplit
export NETSPLIT_ENGINE := $(CURDIR)/$(QUICKJS)/quickjs.wasm

# This one takes minutes even when it is optimised, so only `make levels` runs it.
NOT_GUESSING := --skip at_most_one_guess_in_five_wins
NATIVE_TESTS := cargo test $(WORKSPACE) --tests --no-fail-fast -- $(NOT_GUESSING)
NATIVE_LOG := target/quick-tests.log
# TAP's closing lines are what a CI can count. Forced exit: a test that failed before it closed its
# browser must not keep the run waiting.
NODE_TEST := node --test --test-concurrency=2 --test-force-exit --test-timeout=1200000 --test-reporter=$(if $(CI),tap,spec)

# These test the deployed site, and need `make build`.
RELEASE_TESTS := $(wildcard tests/browser/release/*.test.mjs)
BROWSER_TESTS := $(filter-out $(RELEASE_TESTS),$(wildcard tests/browser/*/*.test.mjs))
# The files that declare a `journey` or a `test`: see tests/browser/support/tiers.mjs.
declaring = $(shell grep -lE '^import [{]( [a-z]+,)* $(1)[ ,]' $(BROWSER_TESTS))
# ONLY names a file of the browser tests without its ending, or a part of the names of native tests.
ONLY_FILE := $(wildcard tests/browser/*/$(ONLY).test.mjs)

# BUILD=release runs the browser tests on the deployed site, instead of the one that `make serve` shows.
BUILD := $(if $(ALL),release,dev)
$(if $(filter dev release,$(BUILD)),,$(error BUILD is '$(BUILD)'; expected dev or release))
IS_RELEASE := $(filter release,$(BUILD))
BROWSER := native-build $(NODE_MODULES) $(CHROMIUM)
TESTED_SITE := $(if $(IS_RELEASE),build,site)
PROBE := $(if $(IS_RELEASE),$(RELEASE_PROBE),$(DEV_PROBE))
ON_RELEASE := NETSPLIT_SITE='$(CURDIR)/$(DIST)/' NETSPLIT_PROBE_WASM='$(CURDIR)/$(RELEASE_PROBE)'
ON_TESTED_SITE := $(if $(IS_RELEASE),$(ON_RELEASE),NETSPLIT_PROBE_WASM='$(CURDIR)/$(DEV_PROBE)')
# What a file of the browser tests needs besides the site.
needed_by = $(if $(filter %/probe.test.mjs,$(1)),$(2)) $(if $(filter %/trunk.test.mjs,$(1)),$(TRUNK))
chosen = $(if $(ONLY),$(or $(ONLY_FILE),$(error There is no tests/browser/*/$(ONLY).test.mjs)),$(1))

test-journeys test-browser test-release: export SITE_URL := $(or $(SITE_URL),https://netsplit.example/some/where/)

TEST_ONLY := test-$(if $(ONLY_FILE),$(if $(filter $(RELEASE_TESTS),$(ONLY_FILE)),release,browser),native)
test: $(if $(ONLY),$(TEST_ONLY),test-native test-journeys $(if $(ALL),test-release)) ## Run the quick tests (ALL=1: every test; ONLY=lab: one file)
	$(SUMMARY)
	@$(if $(ALL)$(ONLY),,.ci/left-out $(NATIVE_LOG) $(BROWSER_TESTS) $(RELEASE_TESTS))

check: have-rust format lint-code $(ENGINE) ## Check formatting and lints, and run the quick unit tests (ONLY=word: all with that in their name)
	@$(STAGE) --tests 'unit tests' cargo test $(WORKSPACE) --quiet --lib --bin netsplit --bin netsplit-lab-page -- $(NOT_GUESSING) $(if $(ONLY),--include-ignored $(ONLY))
	$(SUMMARY)

format: have-rust ## Check the formatting (cargo fmt --all repairs it)
	@$(STAGE) 'formatting' cargo fmt --all --check

lint: lint-code $(DENY) ## Check the code without running it, and what it is built of
	@deny=$$(cat $(DENY)); [ -z "$$deny" ] || $(STAGE) 'dependencies' "$$deny" $(LOCKED) check --hide-inclusion-graph bans licenses sources
	@RUSTDOCFLAGS='-D warnings' $(STAGE) 'rustdoc' cargo doc --quiet $(LOCKED) --workspace --all-features --no-deps --document-private-items
	$(SUMMARY)

lint-code: $(NODE_MODULES) $(CODEMIRROR) $(REAL_CLIENTS)
	@$(STAGE) 'tsc' tests/browser/node_modules/.bin/tsc --project tests/browser
	@$(STAGE) 'tsc, the recorder' tests/browser/node_modules/.bin/tsc --project tests/real-systems
	@$(STAGE) 'ESLint' tests/browser/node_modules/.bin/eslint --config tests/browser/eslint.config.mjs static src/tools tests/browser tests/real-systems
	@$(STAGE) 'clippy' cargo clippy $(LOCKED) --workspace --all-targets --all-features -- -D warnings

# One build for the command, the generator and, unless only a browser's tests are wanted, the native tests.
native-build: have-rust $(ENGINE)
	@$(STAGE) 'native build' $(BUILD_GENERATOR) --bin netsplit $(if $(filter test test-native,$(MAKECMDGOALS)),$(if $(ONLY_FILE),,--tests))
# Cargo has found the generator up to date, so make must not ask it again.
	@[ -z "$$(find $(GENERATOR_CODE) -prune -newer $(GENERATOR))" ] || touch $(GENERATOR)

test-native: native-build ## Run the quick tests that need no browser (ALL=1: the slow ones too)
	@$(STAGE) --tests 'native tests' $(if $(ALL)$(ONLY),$(NATIVE_TESTS) --include-ignored $(ONLY),.ci/quick-tests $(NATIVE_LOG) $(NATIVE_TESTS))
	@$(if $(ONLY),,$(STAGE) --tests 'doc tests' cargo test $(WORKSPACE) --doc)
	$(SUMMARY)

test-journeys: $(BROWSER) $(TESTED_SITE) ## Run the journeys in Chromium
	@NETSPLIT_TIER=journeys $(ON_TESTED_SITE) $(STAGE) --tests 'browser journeys' $(NODE_TEST) $(call declaring,journey)
	$(SUMMARY)

test-browser: $(BROWSER) $(TESTED_SITE) $(call needed_by,$(if $(ONLY),$(ONLY_FILE),$(BROWSER_TESTS)),$(PROBE)) ## Run the journeys and all other browser tests
	@$(ON_TESTED_SITE) $(STAGE) --tests 'browser tests' $(NODE_TEST) $(call chosen,$(BROWSER_TESTS))
	$(SUMMARY)

test-release: $(BROWSER) build $(call needed_by,$(if $(ONLY),$(ONLY_FILE),$(BROWSER_TESTS)),$(RELEASE_PROBE)) ## Run the browser tests that aren’t journeys, on the site as it is deployed
	@echo "$(DIST)/ now names $$SITE_URL as its address. Run make build again before you deploy it elsewhere."
	@$(if $(ONLY),,NETSPLIT_TIER=rest $(ON_RELEASE) $(STAGE) --tests 'other browser tests' $(NODE_TEST) $(call declaring,test))
	@$(ON_RELEASE) $(STAGE) --tests 'release tests' $(NODE_TEST) $(call chosen,$(RELEASE_TESTS))
	$(SUMMARY)

engines: native-build site $(NODE_MODULES) ## Try the built site in Firefox and WebKit too, as far as they are installed
	@node --experimental-websocket tests/browser/support/engines.mjs

PROGRAM := $(LOCKED) --release -p netsplit-tests --features programs --bin
bench: $(BROWSER) build $(RELEASE_PROBE) ## Measure the simulator, natively and in WebAssembly, and the page
	@$(STAGE) 'compile the benchmark' cargo build $(PROGRAM) bench
	@RUSTFLAGS='--cfg madsim' $(STAGE) 'compile madsim' cargo build --release --manifest-path tests/programs/madsim/Cargo.toml --target-dir target/madsim
	@NETSPLIT_MADSIM=target/madsim/release/netsplit-madsim $(STAGE) 'the simulator' node tests/browser/bench/bench.mjs $(NATIVE)/release/bench $(RELEASE_PROBE)
	@$(STAGE) 'sharded runs' node tests/browser/bench/sharded.bench.mjs '$(NETSPLIT_CLI)' $(if $(NETSPLIT_BASELINE_CLI),'$(NETSPLIT_BASELINE_CLI)')
	@$(ON_RELEASE) $(STAGE) 'the page' node tests/browser/bench/page.bench.mjs
	@$(ON_RELEASE) $(STAGE) 'frames' node tests/browser/bench/frames.bench.mjs
	@$(ON_RELEASE) $(STAGE) 'diagram scenes' node tests/browser/bench/diagram.bench.mjs
	@$(ON_RELEASE) $(STAGE) 'design challenges' node tests/browser/bench/challenges.bench.mjs
	@$(ON_RELEASE) $(STAGE) 'exercises' node tests/browser/bench/exercises.bench.mjs

levels: have-rust ## Measure the design challenges on three seeds, and how often guessing wins (LEVEL=shop)
	@cargo test --profile full -p netsplit-gradebook --lib level::tests -- --include-ignored --nocapture --test-threads=1

swarm: have-rust ## Hold every protocol to its contract over many random fault plans (SEEDS=10000)
	@$(STAGE) 'swarm' cargo run $(PROGRAM) swarm -- $(or $(SEEDS),10000)

hunts: have-rust ## Let the hunt find and shrink every planted bug, and say how long that takes
	@$(STAGE) 'fault search' cargo run $(PROGRAM) hunts

real-systems: have-namespaces $(REAL_SYSTEMS)/installed $(REAL_CLIENTS) ## Record etcd, PostgreSQL, Redis and MongoDB again (needs Linux and root)
	@node tests/real-systems/record.mjs --programs=$(REAL_SYSTEMS) --round-trips='$(ROUND_TRIPS)' --only='$(ONLY)' --max-runs='$(MAX_RUNS)' \
	  --jobs='$(JOBS)' --output='$(OUTPUT)'

# Built with the marks by which libFuzzer sees where a text leads.
SEE_PATHS := -Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
  -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares -Ccodegen-units=1
fuzz: have-rust ## Look for scenarios, links and histories that break their readers (MINUTES=2 for each)
	@cp Cargo.lock tests/programs/fuzz/
# With a target named, build scripts are built without the marks.
	@RUSTFLAGS='$(SEE_PATHS)' cargo build --release --manifest-path tests/programs/fuzz/Cargo.toml --target-dir target/fuzz --target $$(rustc --print host-tuple)
	@for way in scenario link history; do \
	  echo; echo "== $$way"; mkdir -p target/fuzz/{seeds,found}/$$way; \
	  NETSPLIT_WAY=$$way NETSPLIT_SEEDS=target/fuzz/seeds/$$way target/fuzz/*/release/netsplit-fuzz target/fuzz/{found,seeds}/$$way \
	    -max_total_time=$$(($(or $(MINUTES),2) * 60)) -timeout=20 -max_len=20000 -print_final_stats=1 -artifact_prefix=target/fuzz/$$way- || exit; \
	done

setup: $(WASM32) $(BINDGEN) $(WASM_OPT) $(ENGINE) $(CODEMIRROR) $(NODE_MODULES) $(CHROMIUM) $(DENY) $(TRUNK) ## Only set up the tools

clean: ## Delete what was built, but not the tools
	rm -rf dist target

# The five stages of `make serve`, in order. The first two need no native build of the simulator.
# Without a number after -j, make doesn't limit Cargo's jobs.
lab-page: | have-rust have-node $(WASM32)
	@$(MAKE) --no-print-directory -j lab-parts
	$(call bind,netsplit-lab-page,debug,$(BINDGEN),$(SITE))
	@$(FRAME) static src/protocols $(SITE)
	$(call copy_engine,$(SITE))

lab-parts: lab-module $(BINDGEN) $(FRAME) $(ENGINE)

lab-module:
	$(call compile,the lab,netsplit-lab-page)

lab: | $(WASM32) $(BINDGEN)
	$(call modules,the lab’s worker,$(LAB_MODULES),,debug,$(BINDGEN),$(SITE))

# Validating the scenes takes long, so it waits for the last stage, unless a faulty scene may be why the pages failed.
pages: $(TERMS)
	@$(MAKE) --no-print-directory unvalidated-assets INTO=$(SITE) || { $(GENERATE) --validate static; exit 1; }

start-page: | $(WASM32) $(BINDGEN)
	$(call modules,the start page,netsplit-front,,debug,$(BINDGEN),$(SITE))

site: $(SITE)/netsplit-search.js
	@$(MAKE) --no-print-directory assets INTO=$(SITE)

# The modules, each with the JavaScript between it and the browser. Cargo is always given all packages: with one, it would enable
# other features of the shared dependencies, and compile them again.
# $(1): the stage, $(2): their names, $(3): cargo's options, $(4): its folder, $(5): the program that writes the JavaScript, $(6): the destination.
define modules
	$(call compile,$(1),$(2),$(3))
	$(call bind,$(2),$(4),$(5),$(6))
endef
compile = @$(STAGE) 'compile $(1)' $(WITH_WASM) cargo build $(LOCKED) $(SMALL) $(3) --target wasm32-unknown-unknown $(PAGES) $(2:%=--bin %)
bind = @mkdir -p $(4) && $(STAGE) 'wasm-bindgen' $(3) $(1) "$$($(WITH_WASM) sh -c 'echo "$${CARGO_TARGET_DIR:-target}"')/wasm32-unknown-unknown/$(2)" $(4)

# This module stands for all of them, because no earlier stage builds it.
$(SITE)/netsplit-search.js: $(CODE) | $(WASM32) $(BINDGEN)
	$(call modules,the modules,$(MODULES),,debug,$(BINDGEN),$(@D))
	@touch $@

# The lab has these style sheets built in, for saved pictures.
$(OPTIMISED)/netsplit-lab-page.js: $(CODE) static/styles/lab/map-marks.css static/styles/diagram.css $(wildcard static/styles/shards/*.css) | $(WASM32) $(WASM_OPT) $(BINARYEN)/node_modules/.package-lock.json
	@rm -rf $(@D)
	$(call modules,the release modules,$(MODULES),$(FOR_RELEASE),release,$(CUTTER),$(@D))
	@$(STAGE) 'wasm-opt' src/tools/site/optimise-modules "$$(cat $(WASM_OPT))" $(@D)
	@$(MINIFY) --bundle --format=esm $@ --outdir=$(@D) && rm $(@D)/netsplit-loader.js
	@$(MINIFY) $(@D)/*.js --outdir=$(@D)
	@touch $@

# Trunk's hook (Trunk.toml): builds the site as usual, and copies it to where Trunk serves it from.
IS_TRUNK_RELEASE := $(filter release,$(TRUNK_PROFILE))
trunk-hook: $(if $(IS_TRUNK_RELEASE),build,site) | have-node
	@node src/tools/site/trunk.mjs $(if $(IS_TRUNK_RELEASE),$(DIST),$(SITE)) "$$TRUNK_STAGING_DIR"

copy_engine = @mkdir -p $(1)/engine && cp $(QUICKJS)/quickjs.wasm $(1)/engine/ && cp $(QUICKJS)/LICENSE $(1)/engine/LICENSE.txt

# Everything of a site but its modules.
OUT = "$(or $(INTO),$(error make assets needs INTO=FOLDER))"
assets: $(VALIDATED) unvalidated-assets

unvalidated-assets: $(GENERATOR) $(TERMS) $(ENGINE) $(CODEMIRROR) $(if $(INTO),$(INTO)/index.html)
	@$(GENERATOR) --assets static src/protocols $(TERMS) $(OUT)
	$(call copy_engine,$(OUT))
	@NODE_PATH=$(EDITOR_TOOLS)/node_modules $(EDITOR_TOOLS)/node_modules/.bin/esbuild static/scripts/editor/editor.js --bundle --minify --target=es2020 \
	  --global-name=netsplitEditor --log-level=warning --outfile=$(OUT)/static/editor.js
	@(cd $(EDITOR_TOOLS)/node_modules && tail -n +1 */LICENSE @*/*/LICENSE) > $(OUT)/static/editor-LICENSES.txt

# index.html stands for all the generated pages. The covers among them have these style sheets built in.
COVER_STYLES := static/styles/diagram.css static/styles/site/tokens.css static/styles/scene/stage.css static/styles/scene/servers.css static/styles/scene/cluster.css static/styles/scene/cover.css $(wildcard static/styles/drawings/*.css)
$(INTO)/index.html: $(GENERATOR) $(TERMS) $(SCENES) $(LEVELS) $(EXERCISES) $(call content,static/course static/algorithms) static/examples.toml $(RUNS) $(COVER_STYLES)
	@$(STAGE) 'write the pages' $(GENERATE) --no-validate static $(TERMS) $(OUT) $(if $(ADDRESS),"$(ADDRESS)")

$(PACKED):
	@mkdir -p $@

$(TERMS): $(call content,static/terms) $(RUNS) $(PACKED)/scene-headers $(GENERATOR)
	@$(STAGE) 'pack the glossary' sh -c '"$$0" --terms static/terms > $@' $(GENERATOR)

# Only the scenes and levels that changed are played again, unless the generator changed too. The stamp has the time of the start, so that a
# scene that is saved meanwhile counts as changed.
$(VALIDATED): $(GENERATOR) $(SCENES) $(LEVELS) | $(PACKED)
	@touch $@.new
	@$(STAGE) 'validate the scenes' $(if $(filter %/netsplit-site,$?),$(GENERATE) --validate static, \
	  find static/chapters static/scenes static/challenges -type f -name '[!.]*.toml' -cnewer $@ -exec $(GENERATE) --validate static {} +)
	@mv $@.new $@

# The glossary uses only a scene's name and top-level fields, such as its title. This file
# holds those, and keeps its date while they stay the same, so that editing a beat doesn't repack it.
$(PACKED)/scene-headers: $(SCENES) | $(PACKED)
	@find static/chapters static/scenes -name '[!.]*.toml' -print0 | sort -z | \
	  xargs -0 awk 'FNR == 1 { print FILENAME; header = 1 } /^\[(run|\[beats\])\]$$/ { header = 0 } header' > $@.new
	@if cmp -s $@.new $@; then rm $@.new; else mv $@.new $@; fi

$(BINDGEN): Cargo.lock $(wildcard src/tools/bindgen-tool/*) | have-rust
	@$(STAGE) 'compile wasm-bindgen' $(BUILD_BESIDE) netsplit-bindgen-tool
	@touch "$@"

$(FRAME): Cargo.lock index.html $(wildcard src/site/frame/*) | have-rust
	@$(STAGE) 'compile the lab’s page' $(BUILD_BESIDE) netsplit-site-frame
	@touch "$@"

$(GENERATOR): $(GENERATOR_CODE) | have-rust
	@$(STAGE) 'compile the generator' $(BUILD_GENERATOR)
	@touch "$@"

# Built together with the pages, the probe reuses the crates that were compiled for them.
$(DEV_PROBE) $(RELEASE_PROBE): $(CODE) $(shell find tests/wasm tests/support) | $(WASM32)
	@$(STAGE) 'compile the probe' $(WITH_WASM) cargo build $(LOCKED) $(SMALL) $(if $(filter $@,$(RELEASE_PROBE)),$(FOR_RELEASE)) \
	  --target wasm32-unknown-unknown -p netsplit-wasm-probe $(PAGES) --lib
	@$(WITH_WASM) sh -c 'cp "$${CARGO_TARGET_DIR:-target}/wasm32-unknown-unknown/$(if $(filter $@,$(RELEASE_PROBE)),release,debug)/netsplit_wasm_probe.wasm" $@'

have-rust:
	@$(SETUP)/rust

have-node:
	@$(SETUP)/node

have-namespaces:
	@$(SETUP)/namespaces

$(WASM32): | have-rust
	@$(STAGE) 'set up Rust for WebAssembly' $(SETUP)/wasm32 $@

$(BINARYEN)/node_modules/.package-lock.json: $(SETUP)/binaryen/package-lock.json | have-node
	@mkdir -p $(BINARYEN)
	@cp $(SETUP)/binaryen/package.json $(SETUP)/binaryen/package-lock.json $(BINARYEN)/
	@$(STAGE) 'set up esbuild and binaryen' $(SETUP)/npm $(BINARYEN)

$(ENGINE): $(SETUP)/scripting/package-lock.json | have-node
	@mkdir -p $(SCRIPTING)
	@cp $(SETUP)/scripting/package.json $(SETUP)/scripting/package-lock.json $(SCRIPTING)/
	@$(STAGE) 'set up the script engine' $(SETUP)/npm $(SCRIPTING)

$(CODEMIRROR): $(SETUP)/editor/package-lock.json | have-node
	@mkdir -p $(EDITOR_TOOLS)
	@cp $(SETUP)/editor/package.json $(SETUP)/editor/package-lock.json $(EDITOR_TOOLS)/
	@$(STAGE) 'set up the code editor' $(SETUP)/npm $(EDITOR_TOOLS)

$(WASM_OPT): | $(BINARYEN)/node_modules/.package-lock.json
	@$(STAGE) 'set up wasm-opt' $(SETUP)/wasm-opt $@ $(BINARYEN)/node_modules/.bin/wasm-opt

$(NODE_MODULES): tests/browser/package-lock.json | have-node
	@$(STAGE) 'set up the npm packages' $(SETUP)/npm tests/browser

$(REAL_CLIENTS): tests/real-systems/package-lock.json | have-node
	@$(STAGE) 'set up the database clients' $(SETUP)/npm tests/real-systems

$(REAL_SYSTEMS)/installed: $(SETUP)/real-systems
	@$(STAGE) 'set up the real systems' $(SETUP)/real-systems $(@D)
	@touch $@

$(CHROMIUM):
	@$(STAGE) 'set up Chromium' $(SETUP)/chromium $@

$(DENY):
	@$(STAGE) 'set up cargo-deny' $(SETUP)/cargo-deny $@

$(TRUNK):
	@$(STAGE) 'set up Trunk' $(SETUP)/trunk $@
