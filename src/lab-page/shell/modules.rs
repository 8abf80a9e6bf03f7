//! Downloads the modules that the deployed lab doesn't start with: one for each protocol, one for [sharding](super::sharding_code), and the
//! [tools](super::tools).
//!
//! The build splits the program at the functions in this file. Code that is reached only through one of them goes into its
//! module, so the first screen's code must not name that code. `make serve` builds one module, which has everything.

use netsplit_lab::page::downloads::Needs;
use netsplit_protocols::on_demand;

use super::sharding_code;
use super::tools::TOOLS;
use crate::widgets::lazy::{self, State};

/// Makes the code of the first module available.
pub(crate) fn provide_built_in() {
    if cfg!(all(feature = "split", not(test))) {
        on_demand::provide(on_demand::BUILT_IN);
    } else {
        on_demand::provide_all();
        sharding_code::provide();
        lazy::set(State::Here(&TOOLS));
    }
}

pub(crate) fn has(needs: Needs) -> bool {
    needs.protocols().all(|entry| on_demand::has_protocol(entry.index))
        && (!needs.sharding || on_demand::has_sharding())
        && (!needs.tools || lazy::here().is_some())
}

/// Downloads whatever is missing, and returns whether all of it arrived. The next call retries the modules that failed.
pub(crate) async fn load(needs: Needs) -> bool {
    #[cfg(feature = "split")]
    split::load(needs).await;
    has(needs)
}

#[cfg(feature = "split")]
mod split {
    use js_sys::futures::future_to_promise;
    use netsplit_protocols::code;
    use wasm_bindgen::JsValue;
    use wasm_split_helpers::{SplitLoaderError, wasm_split};

    use super::{Needs, State, TOOLS, has, lazy, on_demand, sharding_code};

    type Loaded = Result<(), SplitLoaderError>;

    macro_rules! protocol_modules {
        ($($name:ident = $module:ident;)*) => {
            $(
                #[wasm_split($module, fallible)]
                fn $module() -> Loaded {
                    on_demand::provide(&code::$name);
                    Ok(())
                }
            )*

            /// By the protocol's index.
            const PROTOCOLS: &[fn() -> js_sys::Promise] = &[$(|| start($module())),*];
        };
    }
    netsplit_protocols::with_protocols!(protocol_modules);

    #[wasm_split(sharding, fallible)]
    fn sharding() -> Loaded {
        sharding_code::provide();
        Ok(())
    }

    #[wasm_split(tools, fallible)]
    fn tools() -> Loaded {
        // Otherwise the optimiser notices that no other value is ever stored, and makes the first module use this one directly.
        lazy::set(State::Here(std::hint::black_box(&TOOLS)));
        Ok(())
    }

    /// A promise runs without being awaited, so several downloads can run in parallel. The loader logs a failure.
    fn start(download: impl Future<Output = Loaded> + 'static) -> js_sys::Promise {
        future_to_promise(async { Ok(JsValue::from_bool(download.await.is_ok())) })
    }

    /// The protocols come before the tools, because they are much smaller and the sentence's menus wait for them.
    pub(super) async fn load(needs: Needs) {
        let missing = needs.protocols().filter(|entry| !on_demand::has_protocol(entry.index));
        let mut downloads: Vec<_> = missing.map(|entry| PROTOCOLS[usize::from(entry.index)]()).collect();
        downloads.extend(needs.sharding.then(|| start(sharding())));
        for download in downloads {
            let _ = download.await;
        }
        if needs.tools && has(Needs::ALL_PROTOCOLS) {
            let _ = tools().await;
        }
    }
}
