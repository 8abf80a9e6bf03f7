# Builds the site: for `make serve`, for Trunk, and for deployment.

.PHONY: lab-page lab-parts lab-module lab pages start-page site trunk-hook previews assets unvalidated-assets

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
PAGES := -p netsplit-programs -p netsplit-lab-page
MODULES := netsplit-front netsplit-course netsplit-search netsplit-lab-page
# The results of the generator's slow steps: the packed glossary, its cache, and a stamp for the validated scenes. Both sites use them.
PACKED := target/packs
TERMS := $(PACKED)/terms.txt
VALIDATED := $(PACKED)/scenes-validated
LICENCES := $(PACKED)/licences.txt

# The content files below a folder, with spaces escaped. The folders are listed too, so that deleting a file counts as a change.
content = $(shell find $(1) -type d -o -name '[!.]*.toml' | sed 's/ /\\ /g')
SCENES := $(call content,static/chapters static/scenes)
RUNS := $(call content,static/runs)
ANSWERS := $(call content,static/answers)
LEVELS := $(call content,static/challenges)
# The generator reads the manual as it runs, so editing a page compiles nothing, and leaves the digest in cache.mk the same.
MANUAL := docs/README.md $(shell find docs/use docs/reference -type d -o -name '[!.]*.md' -o -name '[!.]*.webp' | sed 's/ /\\ /g')
# The manual links to the repository's other files here. The default is the checkout's origin on GitHub, without any user name or token.
# --git-dir keeps an unpacked archive from taking the origin of a repository around it.
REPOSITORY_URL ?= $(shell git --git-dir=.git remote get-url origin 2>/dev/null | \
  sed -nE 's|\.git/?$$||; s|^([a-z]+://)?([^/]*@)?github\.com[:/]|https://github.com/|p')

# With the folders themselves, so that a deleted file counts as a change too.
CODE := Cargo.toml Cargo.lock $(shell find src \( -path src/tools/site -o -path src/tools/make -o -path src/tools/licences -o -path src/site \) -prune -o -not -name '*.md' -print)
# The lab's examples and levels are compiled in.
CODE += static/examples.toml $(RUNS) $(LEVELS) $(call content,static/experiments)
# So are the exercises.
EXERCISES := $(wildcard static/exercises static/exercises/* static/exercises/*/*)
CODE += $(EXERCISES)
# So is the recording of real systems, for the validation page.
CODE += $(wildcard $(addprefix static/real-systems/,cases.json measurements.json differences.json))
# So are the puzzles, for grading.
PUZZLES := $(wildcard static/chapters/*/break-*.toml)
CODE += $(PUZZLES)
# The generator uses nearly every crate but the lab's and the command's.
GENERATOR_CODE := Cargo.toml Cargo.lock index.html $(shell find $(filter-out $(addprefix src/,lab lab-page experiments cli tools),$(wildcard src/*)))
# The generator has the Node API built in.
GENERATOR_CODE += static/exercises/node.d.ts

# make splits names at spaces, so no rule names a file by the checkout's absolute path, and spaces in this one are escaped.
NATIVE := $(subst $() ,\ ,$(or $(CARGO_TARGET_DIR),target))
# The tests that `make test` runs. The slow ones need the optimised profile, and so does the benchmark.
$(if $(filter-out 1,$(ALL)),$(error ALL is '$(ALL)'; expected 1))
SUITE := $(if $(ALL),all,quick)
$(if $(filter quick ci all,$(SUITE)),,$(error SUITE is '$(SUITE)'; expected quick, ci or all))
HAS_SLOW_TESTS := $(filter ci all,$(SUITE))
export NETSPLIT_PROFILE ?= $(if $(HAS_SLOW_TESTS)$(filter bench,$(MAKECMDGOALS)),full,dev)
PROFILE_FOLDER := $(NETSPLIT_PROFILE:dev=debug)
GENERATOR := $(NATIVE)/$(PROFILE_FOLDER)/netsplit-site
GENERATE := $(GENERATOR) --cache $(PACKED)
# The lab as a native program, which draws still pictures.
NATIVE_LAB := $(NATIVE)/$(PROFILE_FOLDER)/netsplit-lab-page
# Cargo locks a target folder while it builds, so the programs that compile beside the lab have their own.
BESIDE := $(NATIVE)/tools
BINDGEN := $(BESIDE)/debug/netsplit-bindgen-tool
FRAME := $(BESIDE)/debug/netsplit-site-frame
# It runs only once, so optimising its parsers would take longer than it saves.
CUTTER = cargo run --quiet $(LOCKED) $(foreach crate,walrus wasmparser,--config profile.dev.package.$(crate).opt-level=0) -p netsplit-bindgen-tool --features split --bin netsplit-cutter --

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

serve: | have-rust have-node
	@MAKE='$(MAKE)' node src/tools/site/live.mjs $(SITE) $(or $(PORT),8080)

build: $(OPTIMISED)/netsplit-lab-page.js
	@rm -rf $(UNPACKED)
	@cp -R $(OPTIMISED) $(UNPACKED)
	@$(MAKE) --no-print-directory assets INTO=$(UNPACKED) ADDRESS="$$SITE_URL"
	@$(MINIFY) $(UNPACKED)/*.css $(UNPACKED)/drawings/*.css $(UNPACKED)/static/*.js --outdir=$(UNPACKED)
# Only the preview images need a browser.
	@[ -z "$$SITE_URL" ] || $(MAKE) --no-print-directory previews
	@$(STAGE) 'pack the site' node src/tools/site/pack.mjs $(UNPACKED) $(DIST)
	@echo 'The site is in $(DIST)/: any static host can serve it, from any path.'
	$(SUMMARY)

previews: $(NODE_MODULES) $(CHROMIUM)
	@$(STAGE) 'preview images' node src/tools/site/previews.mjs $(UNPACKED)

screenshots: site $(NODE_MODULES) $(CHROMIUM)
	@$(STAGE) 'the pictures of the lab' node src/tools/site/screenshots.mjs $(SITE) $(ONLY)

reference: have-rust
	@UPDATE=1 $(STAGE) 'the reference' cargo test $(WORKSPACE) --test manual -- --ignored the_reference_is_current

package-site: build
	@mkdir -p $(PACKAGES)
	@tar -czf $(PACKAGES)/netsplit-site.tar.gz -C $(DIST) --exclude=.git .
	@cp $(DIST)/netsplit.html $(PACKAGES)/

package-cli: have-rust have-node
	@.ci/package-cli $(PACKAGES)

single: build
	@echo 'The one file is $(DIST)/netsplit.html.'

size: build $(NODE_MODULES) $(CHROMIUM)
	@node src/tools/site/size.mjs

# The four stages of `make serve`, in order. The first needs no native build of the simulator.
# Without a number after -j, make doesn't limit Cargo's jobs.
lab-page: | have-rust have-node $(WASM32)
	@$(MAKE) --no-print-directory -j lab-parts
	$(call bind,netsplit-lab-page,debug,$(BINDGEN),$(SITE))
	@$(FRAME) static src/protocols $(SITE)
	$(call copy_engine,$(SITE))

lab-parts: lab-module $(BINDGEN) $(FRAME) $(ENGINE)

lab-module:
	$(call compile,the lab,netsplit-lab-page)

lab: lab-page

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

# make tracks all the modules by this one, because no earlier stage builds it.
$(SITE)/netsplit-search.js: $(CODE) | $(WASM32) $(BINDGEN)
	$(call modules,the modules,$(MODULES),,debug,$(BINDGEN),$(@D))
	@touch $@

.PHONY: release-tools release-modules
release-tools: $(WASM32) $(WASM_OPT) $(BINARYEN)/node_modules/.package-lock.json
release-modules: $(OPTIMISED)/netsplit-lab-page.js

# The lab has these style sheets built in, for saved pictures.
BUILT_IN_STYLES := static/styles/lab/map-marks.css static/styles/diagram.css $(wildcard static/styles/shards/*.css)
$(OPTIMISED)/netsplit-lab-page.js: $(CODE) $(BUILT_IN_STYLES) | release-tools
	@rm -rf $(@D)
	$(call modules,the release modules,$(MODULES),$(FOR_RELEASE),release,$(CUTTER),$(@D))
	@$(STAGE) 'wasm-opt' src/tools/site/optimise-modules "$$(cat $(WASM_OPT))" $(@D)
	@$(MINIFY) --bundle --format=iife $@ --outdir=$(@D) && rm $(@D)/netsplit-loader.js
	@$(MINIFY) $(@D)/*.js --outdir=$(@D)
	@touch $@

# Trunk's hook (Trunk.toml): builds the site as usual, and copies it to where Trunk serves it from.
IS_TRUNK_RELEASE := $(filter release,$(TRUNK_PROFILE))
trunk-hook: $(if $(IS_TRUNK_RELEASE),build,site) | have-node
	@node src/tools/site/trunk.mjs $(if $(IS_TRUNK_RELEASE),$(DIST),$(SITE)) "$$TRUNK_STAGING_DIR"

copy_engine = @mkdir -p $(1)/engine && cp $(QUICKJS)/quickjs.wasm $(1)/engine/

# Everything of a site but its modules.
OUT = "$(or $(INTO),$(error make assets needs INTO=FOLDER))"
assets: $(VALIDATED) unvalidated-assets $(if $(INTO),$(INTO)/stills)

unvalidated-assets: $(GENERATOR) $(TERMS) $(ENGINE) $(CODEMIRROR) $(LICENCES) $(if $(INTO),$(INTO)/index.html)
	@$(GENERATOR) --assets static src/protocols $(TERMS) $(OUT)
	$(call copy_engine,$(OUT))
	@NODE_PATH=$(EDITOR_TOOLS)/node_modules $(EDITOR_TOOLS)/node_modules/.bin/esbuild static/scripts/editor/editor.js --bundle --minify --target=es2020 \
	  --global-name=netsplitEditor --log-level=warning --outfile=$(OUT)/static/editor.js
	@cp $(LICENCES) $(OUT)

$(LICENCES): Cargo.lock $(ENGINE) $(CODEMIRROR) $(wildcard LICENSE-* src/tools/licences/* static/fonts/*.txt) | $(PACKED)
	@node src/tools/licences/notices.mjs wasm32-unknown-unknown $(filter-out -p,$(PAGES)) --site > $@

# make tracks all the generated pages by index.html. The covers among them have these style sheets built in.
COVER_STYLES := static/styles/diagram.css static/styles/site/tokens.css static/styles/scene/figures.css static/styles/scene/stage.css static/styles/scene/servers.css static/styles/scene/cover.css $(wildcard static/styles/drawings/*.css)
$(INTO)/index.html: $(GENERATOR) $(TERMS) $(SCENES) $(LEVELS) $(EXERCISES) $(call content,static/course static/algorithms static/experiments) static/examples.toml $(RUNS) $(ANSWERS) $(COVER_STYLES) $(MANUAL)
	@REPOSITORY_URL="$(REPOSITORY_URL)" $(STAGE) 'write the pages' $(GENERATE) --no-validate static $(TERMS) $(OUT) $(if $(ADDRESS),"$(ADDRESS)")

STILL_STYLES := $(BUILT_IN_STYLES) static/styles/lab/tokens.css static/styles/scene/still.css
$(INTO)/stills: $(NATIVE_LAB) $(ANSWERS) $(STILL_STYLES)
	@$(STAGE) 'draw the examples' $(GENERATE) --pictures static $(NATIVE_LAB) $(OUT)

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

# Drawing all examples again would delay each live reload of the lab, so only the deployed site follows every change of its code.
$(NATIVE_LAB): $(GENERATOR) static/examples.toml $(RUNS) $(wildcard src/lab-page/shell/stills/*) $(if $(filter $(SITE),$(INTO)),,$(CODE))
	@$(STAGE) 'compile the native lab' $(BUILD_GENERATOR) --bin netsplit-lab-page
	@touch "$@"

# Built together with the pages, the probe reuses the crates that were compiled for them.
$(DEV_PROBE) $(RELEASE_PROBE): $(CODE) $(shell find tests/wasm tests/support) | $(WASM32)
	@$(STAGE) 'compile the probe' $(WITH_WASM) cargo build $(LOCKED) $(SMALL) $(if $(filter $@,$(RELEASE_PROBE)),$(FOR_RELEASE)) \
	  --target wasm32-unknown-unknown -p netsplit-wasm-probe $(PAGES) --lib
	@$(WITH_WASM) sh -c 'cp "$${CARGO_TARGET_DIR:-target}/wasm32-unknown-unknown/$(if $(filter $@,$(RELEASE_PROBE)),release,debug)/netsplit_wasm_probe.wasm" $@'
