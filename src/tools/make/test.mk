# Runs the tests and the measurements. docs/develop/build-and-test.md describes them.

.PHONY: native-build native-tests doc-tests browser-suite left-out

IS_CI_SUITE := $(filter ci,$(SUITE))

# The percentage of their seeds that the random tests run.
SEED_PERCENT ?= $(if $(filter all,$(SUITE)),100,20)
export NETSPLIT_SEED_PERCENT := $(SEED_PERCENT)
# The same cases each time, so that a red test is about the change. `cargo test` by itself draws new ones.
export PROPTEST_RNG_SEED ?= 1
ifeq ($(NETSPLIT_PROFILE),full)
export RUSTC_WRAPPER ?= $(CURDIR)/.ci/rustc
endif
export NETSPLIT_CLI := $(or $(CARGO_TARGET_DIR),$(CURDIR)/target)/$(PROFILE_FOLDER)/netsplit
export NETSPLIT_ENGINE := $(CURDIR)/$(QUICKJS)/quickjs.wasm

# This one takes minutes even when it is optimised, so only `make levels` runs it.
NOT_GUESSING := --skip at_most_one_guess_in_five_wins
NATIVE_TESTS := cargo test $(WORKSPACE) --tests --no-fail-fast -- $(NOT_GUESSING)
NATIVE_LOG := target/quick-tests.log
# TAP's closing lines are what a CI can count.
REPORTER := --test-reporter=$(if $(CI),tap,spec)
# Forced exit: a test that failed before it closed its browser must not keep the run waiting.
NODE_TEST := node --test --test-concurrency=2 --test-force-exit --test-timeout=1200000 $(REPORTER)

# These test the deployed site, and need `make build`.
RELEASE_TESTS := $(wildcard tests/browser/release/*.test.mjs)
BROWSER_TESTS := $(filter-out $(RELEASE_TESTS),$(wildcard tests/browser/*/*.test.mjs))
# The probe is one more optimised program to compile. Without it, CI compares runs in WebAssembly (release/hashes.test.mjs), but checks
# the model of quorums only natively. The other files test the tools and environments that a change of the lab or the course rarely
# affects, and CI has no time for them.
RARELY_AFFECTED := site/probe site/older site/translation release/redeploy panels/real-systems tools/make tools/trunk
FILES_LEFT_OUT := $(if $(IS_CI_SUITE),$(RARELY_AFFECTED:%=tests/browser/%.test.mjs))
SUITE_FILES := $(filter-out $(FILES_LEFT_OUT),$(BROWSER_TESTS) $(RELEASE_TESTS))
SAMPLES_LOG := target/left-out.log
# The files that declare a `journey` or a `test`: see tests/browser/support/tiers.mjs.
declaring = $(shell grep -lE '^import [{]( [a-z]+,)* $(1)[ ,]' $(BROWSER_TESTS))
# ONLY names a file of the browser tests without its ending, or a part of the names of native tests.
ONLY_FILE := $(wildcard tests/browser/*/$(ONLY).test.mjs)

# BUILD=release runs the browser tests on the deployed site, instead of the one that `make serve` shows.
BUILD := $(if $(HAS_SLOW_TESTS),release,dev)
$(if $(filter dev release,$(BUILD)),,$(error BUILD is '$(BUILD)'; expected dev or release))
IS_RELEASE := $(filter release,$(BUILD))
BROWSER := native-build $(NODE_MODULES) $(CHROMIUM)
TESTED_SITE := $(if $(IS_RELEASE),build,site)
PROBE := $(if $(IS_RELEASE),$(RELEASE_PROBE),$(DEV_PROBE))
ON_RELEASE = NETSPLIT_SITE='$(CURDIR)/$(DIST)/' NETSPLIT_PROBE_WASM='$(CURDIR)/$(RELEASE_PROBE)'
ON_TESTED_SITE = $(if $(IS_RELEASE),$(ON_RELEASE),NETSPLIT_PROBE_WASM='$(CURDIR)/$(DEV_PROBE)')
# What a file of the browser tests needs besides the site.
needed_by = $(if $(filter %/probe.test.mjs,$(1)),$(2)) $(if $(filter %/trunk.test.mjs,$(1)),$(TRUNK))
chosen = $(if $(ONLY),$(or $(ONLY_FILE),$(error There is no tests/browser/*/$(ONLY).test.mjs)),$(1))

release-modules: $(call needed_by,$(SUITE_FILES),$(RELEASE_PROBE))

# The tested build has a made-up address, so it must not replace the one in dist/.
SITE_TESTS := browser-suite test-journeys test-browser test-release engines
$(SITE_TESTS): export SITE_URL := $(or $(SITE_URL),https://netsplit.example/some/where/)
$(SITE_TESTS): DIST := target/tested

# Each stage is a target of its own, so that `make --keep-going` reports every failure.
BROWSER_ONLY := $(if $(IS_CI_SUITE),browser-suite,$(if $(filter $(RELEASE_TESTS),$(ONLY_FILE)),test-release,test-browser))
TEST_ONLY := $(if $(ONLY_FILE),$(BROWSER_ONLY),test-native)
test: $(if $(ONLY),$(TEST_ONLY),test-native $(if $(HAS_SLOW_TESTS),browser-suite engines,test-journeys))
	$(SUMMARY)
	@$(if $(ONLY)$(NETSPLIT_KEEP_GOING),,$(LEFT_OUT_$(SUITE)))

LEFT_OUT_quick := .ci/left-out quick $(NATIVE_LOG) $(BROWSER_TESTS) $(RELEASE_TESTS)
LEFT_OUT_ci := .ci/left-out ci $(SAMPLES_LOG) $(FILES_LEFT_OUT)
# `.ci/run` asks for this separately, because it also prints it after a failure.
left-out:
	@$(or $(LEFT_OUT_$(SUITE)),true)

check: have-rust format lint-code $(ENGINE)
	@$(STAGE) --tests 'unit tests' cargo test $(WORKSPACE) --quiet --lib --bin netsplit --bin netsplit-lab-page -- $(NOT_GUESSING) $(if $(ONLY),--include-ignored $(ONLY))
	$(SUMMARY)

# One build for the command, the generator and, unless only a browser's tests are wanted, the native tests.
native-build: have-rust $(ENGINE)
	@$(STAGE) 'native build' $(BUILD_GENERATOR) --bin netsplit --bin netsplit-lab-page $(if $(filter test test-native native-build,$(MAKECMDGOALS)),$(if $(ONLY_FILE),,--tests))
# Cargo has found both programs up to date, so make must not ask it again.
	@[ -z "$$(find $(GENERATOR_CODE) -prune -newer $(GENERATOR))" ] || touch $(GENERATOR)
	@[ -z "$$(find $(GENERATOR) $(CODE) -prune -newer $(NATIVE_LAB))" ] || touch $(NATIVE_LAB)

test-native: native-tests $(if $(ONLY),,doc-tests)
	$(SUMMARY)

native-tests: native-build
	@$(STAGE) --tests 'native tests' $(if $(HAS_SLOW_TESTS)$(ONLY),$(NATIVE_TESTS) --include-ignored $(ONLY),.ci/quick-tests $(NATIVE_LOG) $(NATIVE_TESTS))

doc-tests: native-build
	@$(STAGE) --tests 'doc tests' cargo test $(WORKSPACE) --doc --no-fail-fast

# With one call of Node, each file starts its browser once.
browser-suite: $(BROWSER) build $(call needed_by,$(or $(ONLY_FILE),$(SUITE_FILES)),$(RELEASE_PROBE))
	@rm -f $(SAMPLES_LOG)
	@NETSPLIT_TIER=$(SUITE) NETSPLIT_LEFT_OUT='$(CURDIR)/$(SAMPLES_LOG)' $(ON_RELEASE) $(STAGE) --tests 'browser tests' $(NODE_TEST) $(call chosen,$(SUITE_FILES))

# It doesn't depend on `build`, so that it checks the very files that are about to be published.
test-smoke: $(NODE_MODULES) $(CHROMIUM)
	@[ -f $(DIST)/index.html ] || { echo 'There is no site in $(DIST)/. Run make build first.' >&2; exit 1; }
	@$(ON_RELEASE) $(STAGE) --tests 'smoke test' $(NODE_TEST) tests/browser/release/smoke.test.mjs
	$(SUMMARY)

test-journeys: $(BROWSER) $(TESTED_SITE)
	@NETSPLIT_TIER=journeys $(ON_TESTED_SITE) $(STAGE) --tests 'browser journeys' $(NODE_TEST) $(call declaring,journey)
	$(SUMMARY)

test-browser: $(BROWSER) $(TESTED_SITE) $(call needed_by,$(if $(ONLY),$(ONLY_FILE),$(BROWSER_TESTS)),$(PROBE))
	@$(ON_TESTED_SITE) $(STAGE) --tests 'browser tests' $(NODE_TEST) $(call chosen,$(BROWSER_TESTS))
	$(SUMMARY)

test-release: $(BROWSER) build $(call needed_by,$(if $(ONLY),$(ONLY_FILE),$(BROWSER_TESTS)),$(RELEASE_PROBE))
	@$(if $(ONLY),,NETSPLIT_TIER=rest $(ON_RELEASE) $(STAGE) --tests 'other browser tests' $(NODE_TEST) $(call declaring,test))
	@$(ON_RELEASE) $(STAGE) --tests 'release tests' $(NODE_TEST) $(call chosen,$(RELEASE_TESTS))
	$(SUMMARY)

# Node 20 has a WebSocket client only with this flag.
engines: have-browsers native-build $(NODE_MODULES) $(TESTED_SITE)
	@$(ON_TESTED_SITE) $(STAGE) --tests 'Firefox and WebKit' node --experimental-websocket $(REPORTER) tests/browser/cross-browser/run.mjs

PROGRAM := $(LOCKED) --release -p netsplit-tests --features programs --bin
bench: $(BROWSER) build $(RELEASE_PROBE)
	@$(STAGE) 'compile the benchmark' cargo build $(PROGRAM) bench
	@RUSTFLAGS='--cfg madsim' $(STAGE) 'compile madsim' cargo build --release --manifest-path tests/programs/madsim/Cargo.toml --target-dir target/madsim
	@NETSPLIT_MADSIM=target/madsim/release/netsplit-madsim $(STAGE) 'the simulator' node tests/browser/bench/bench.mjs $(NATIVE)/release/bench $(RELEASE_PROBE)
	@$(STAGE) 'compile the command' cargo build $(LOCKED) --release -p netsplit-cli
	@$(STAGE) 'sharded runs' node tests/browser/bench/sharded.bench.mjs $(NATIVE)/release/netsplit $(if $(NETSPLIT_BASELINE_CLI),'$(NETSPLIT_BASELINE_CLI)')
	@$(STAGE) 'growth' node tests/browser/bench/growth.bench.mjs $(NATIVE)/release/netsplit $(if $(NETSPLIT_BASELINE_CLI),'$(NETSPLIT_BASELINE_CLI)')
	@$(ON_RELEASE) $(STAGE) 'the page' node tests/browser/bench/page.bench.mjs
	@$(STAGE) 'a slow line' node tests/browser/bench/visit.bench.mjs
	@$(ON_RELEASE) $(STAGE) 'frames' node tests/browser/bench/frames.bench.mjs
	@$(ON_RELEASE) $(STAGE) 'diagram scenes' node tests/browser/bench/diagram.bench.mjs
	@$(ON_RELEASE) $(STAGE) 'design challenges' node tests/browser/bench/challenges.bench.mjs
	@$(ON_RELEASE) $(STAGE) 'all modes' node tests/browser/bench/all-modes.bench.mjs
	@$(ON_RELEASE) $(STAGE) 'two designs' node tests/browser/bench/designs.bench.mjs
	@$(ON_RELEASE) $(STAGE) 'a year' node tests/browser/bench/year.bench.mjs
	@$(ON_RELEASE) $(STAGE) 'exercises' node tests/browser/bench/exercises.bench.mjs

levels: have-rust
	@cargo test --profile full -p netsplit-gradebook --lib level::tests -- --include-ignored --nocapture --test-threads=1

swarm: have-rust
	@$(STAGE) 'swarm' cargo run $(PROGRAM) swarm -- $(or $(SEEDS),10000)
	@NETSPLIT_SCREEN_SEEDS=0..$$(($(or $(SEEDS),10000) / 10)) $(STAGE) 'the lab’s screen' cargo test --profile full -p netsplit-lab --lib -- --ignored --nocapture never_contradicts every_stated_cause

hunts: have-rust
	@$(STAGE) 'fault search' cargo run $(PROGRAM) hunts

real-systems: have-namespaces $(REAL_SYSTEMS)/installed $(REAL_CLIENTS)
	@node tests/real-systems/record.mjs --programs=$(REAL_SYSTEMS) --round-trips='$(ROUND_TRIPS)' --only='$(ONLY)' --max-runs='$(MAX_RUNS)' \
	  --jobs='$(JOBS)' --output='$(OUTPUT)'

# Built with the marks by which libFuzzer sees where a text leads.
SEE_PATHS := -Cpasses=sancov-module -Cllvm-args=-sanitizer-coverage-level=4 -Cllvm-args=-sanitizer-coverage-inline-8bit-counters \
  -Cllvm-args=-sanitizer-coverage-pc-table -Cllvm-args=-sanitizer-coverage-trace-compares -Ccodegen-units=1
fuzz: have-rust
	@cp Cargo.lock tests/programs/fuzz/
# With a target named, build scripts are built without the marks.
	@RUSTFLAGS='$(SEE_PATHS)' cargo build --release --manifest-path tests/programs/fuzz/Cargo.toml --target-dir target/fuzz --target $$(rustc --print host-tuple)
	@for way in scenario link history; do \
	  echo; echo "== $$way"; mkdir -p target/fuzz/{seeds,found}/$$way; \
	  NETSPLIT_WAY=$$way NETSPLIT_SEEDS=target/fuzz/seeds/$$way target/fuzz/*/release/netsplit-fuzz target/fuzz/{found,seeds}/$$way \
	    -max_total_time=$$(($(or $(MINUTES),2) * 60)) -timeout=20 -max_len=20000 -print_final_stats=1 -artifact_prefix=target/fuzz/$$way- || exit; \
	done
