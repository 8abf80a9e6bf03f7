# Sets up the tools. Each step is a file that is made once, when it is missing. They are all in .tools/ and tests/*/node_modules, so
# deleting those folders undoes the set-up.

.PHONY: have-rust have-node have-namespaces have-browsers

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
ACTIONLINT := .tools/actionlint
TRUNK := .tools/trunk
REAL_SYSTEMS := .tools/real-systems
REAL_CLIENTS := tests/real-systems/node_modules/.package-lock.json
WITH_WASM := $(SETUP)/with-wasm $(WASM32)

have-rust:
	@$(SETUP)/rust

have-node:
	@$(SETUP)/node

have-namespaces:
	@$(SETUP)/namespaces

have-browsers:
	@$(SETUP)/engines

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

$(CHROMIUM): $(SETUP)/chromium | $(NODE_MODULES)
	@$(STAGE) 'set up Chromium' $(SETUP)/chromium $@

$(DENY):
	@$(STAGE) 'set up cargo-deny' $(SETUP)/cargo-deny $@

$(ACTIONLINT):
	@$(STAGE) 'set up actionlint' $(SETUP)/actionlint $@

$(TRUNK):
	@$(STAGE) 'set up Trunk' $(SETUP)/trunk $@
