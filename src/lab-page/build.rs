//! Cutting a module in two takes the linker's notes on what refers to what.

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    let is_wasm = std::env::var("CARGO_CFG_TARGET_ARCH").is_ok_and(|arch| arch == "wasm32");
    if is_wasm && std::env::var_os("CARGO_FEATURE_IN_TWO").is_some() {
        println!("cargo::rustc-link-arg-bin=netsplit-lab-page=--emit-relocs");
    }
}
