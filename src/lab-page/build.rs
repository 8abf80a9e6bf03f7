//! Makes the linker emit relocations, which are needed to split the WebAssembly module in two.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is_wasm = std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    if is_wasm && std::env::var_os("CARGO_FEATURE_IN_TWO").is_some() {
        println!("cargo::rustc-link-arg-bin=netsplit-lab-page=--emit-relocs");
    }
}
