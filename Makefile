# The commands that people type. Their rules are in src/tools/make/.

SHELL := bash
# Otherwise make looks for a built-in rule for each of thousands of source files.
MAKEFLAGS += --no-builtin-rules
.DEFAULT_GOAL := help
# What was half made is made anew.
.DELETE_ON_ERROR:
# The stages run in the order in which they are listed, and each uses all cores. The exception is in `lab-page`.
ifneq ($(MAKECMDGOALS),lab-parts)
.NOTPARALLEL:
endif

# `$(STAGE) NAME COMMAND…` prints a command's duration. If the last goal is one of these, the run ends with a table of its stages.
STAGE := .ci/stage
LAST_GOAL := $(filter build check lint test test-%,$(lastword $(MAKECMDGOALS)))
ifeq ($(NETSPLIT_STAGES),)
export NETSPLIT_STAGES := $(if $(LAST_GOAL),$(shell mktemp))
SUMMARY = $(if $(filter $(LAST_GOAL),$@),@$(STAGE) --summary)
endif

include $(addprefix src/tools/make/,setup.mk site.mk cache.mk lint.mk test.mk)

.PHONY: serve build single screenshots reference package-site package-cli
serve: ## Build the site, serve it on this machine (PORT=8080), and show every change at once
build: ## Build the static site into dist/, for any host (SITE_URL=https://…/ adds link previews and a sitemap)
single: ## Build the whole site as one file that opens by a double click
screenshots: ## Retake the pictures of the lab for the manual and the start page (ONLY=name: one)
reference: ## Generate the manual’s reference, docs/reference/, from the code
package-site: ## Put the site's archive and the single file into target/packages/, as a release has them
package-cli: ## Put an archive of the netsplit command for this machine there too

.PHONY: check test test-native test-journeys test-browser test-release test-smoke engines format lint
check: ## Check formatting and lints, and run the quick unit tests (ONLY=word: all with that in their name)
test: ## Run the quick tests (SUITE=ci: those of CI; ALL=1: every test; ONLY=lab: one file)
test-native: ## Run the quick tests that need no browser (ALL=1: the slow ones too)
test-journeys: ## Run the journeys in Chromium
test-browser: ## Run the journeys and all other browser tests
test-release: ## Run the browser tests that aren’t journeys, on the site as it is deployed
test-smoke: ## Check the links in dist/, and that its pages start, without building it
engines: ## Run short journeys in Firefox and WebKit (ONLY=word: those with that in their name)
format: ## Check the formatting (cargo fmt --all repairs it)
lint: ## Check the code without running it, and what it is built of

.PHONY: size bench levels swarm hunts fuzz real-systems
size: ## Say what the deployed site weighs, file by file and crate by crate
bench: ## Measure the simulator, natively and in WebAssembly, and the page
levels: ## Measure the design challenges on three seeds, and how often guessing wins (LEVEL=shop)
swarm: ## Check every protocol against its contract under many random faults, and the lab’s screen (SEEDS=10000)
hunts: ## Time the fault search on every planted bug
fuzz: ## Look for scenarios, links and histories that break their readers (MINUTES=2 for each)
real-systems: ## Record etcd, PostgreSQL, Redis and MongoDB again (needs Linux and root)

.PHONY: setup clean help
setup: $(WASM32) $(BINDGEN) $(WASM_OPT) $(ENGINE) $(CODEMIRROR) $(NODE_MODULES) $(CHROMIUM) $(DENY) $(ACTIONLINT) $(TRUNK) have-browsers ## Only set up the tools

clean: ## Delete what was built, but not the tools
	rm -rf dist target

help: ## Say what can be made (the default)
	@echo 'Netsplit: make one of'
	@awk -F ':.*## ' '/^[a-z-]+:.*## / { printf "  make %-13s %s\n", $$1, $$2 }' Makefile
	@echo 'The first build sets up its tools in .tools/ (some minutes); later ones start at once.'
