//! Downloads the modules that the deployed lab doesn't start with: one for each protocol, one for [sharding](super::sharding_code),
//! one for [scripting](super::scripting_code), one for a watched key, the [tools](super::tools), the views of [assignments], and the
//! [worker's code](in_worker).
//!
//! The build splits the program at the functions in this file. Code that is reached only through one of them goes into its
//! module, so the first screen's code must not name that code. `make serve` builds one module, which has everything.
//!
//! Duplicated code adds to every download. So keep generic code thin, use the shared sort in `sim/collections/sorting.rs` where speed
//! doesn't matter, and make a table of functions a `static`, because a `const` is compiled again in each crate that uses it.

use netsplit_lab::state::downloads::Needs;
use netsplit_lab::state::on_demand::has_scripting;
use netsplit_lab::state::views::Kind;
use netsplit_lab::state::workspace::saved_runs;
use netsplit_protocols::on_demand;

use super::tools::TOOLS;
use super::{scripting_code, sharding_code, views};
use crate::state::browser::platform;
use crate::state::widgets::lazy::{self, State};
use crate::state::worker::in_worker;
use crate::teach::assignments;

/// Makes the code of the first module available.
pub(crate) fn provide_built_in() {
    views::provide_first();
    if cfg!(all(feature = "split", not(test))) {
        on_demand::provide(on_demand::BUILT_IN);
    } else {
        on_demand::provide_all();
        sharding_code::provide();
        assignments::on_demand::provide();
        views::provide_watch();
        views::provide_tools();
        lazy::set(State::Here(&TOOLS));
    }
}

pub(crate) fn has(needs: Needs) -> bool {
    needs.protocols().all(|entry| on_demand::has_protocol(entry.index))
        && (!needs.sharding || on_demand::has_sharding())
        && (!needs.scripting || has_scripting())
        && (!needs.watch || crate::results::views::code(Kind::Watch).is_some())
        && (!needs.tools || lazy::here().is_some())
        && (!needs.assignments || assignments::on_demand::is_loaded())
}

/// The needs of an address. `number` is that of the run which this tab has stored for it.
pub(crate) fn needs_of_address(hash: &str, number: Option<u64>) -> Needs {
    let mut needs = Needs::of_address(hash, number.is_some());
    let stored = number.zip(platform::stored(saved_runs::STORED));
    needs.scripting |= stored.is_some_and(|(number, runs)| saved_runs::needs_scripting(&runs, number));
    needs
}

/// Downloads whatever is missing, and returns whether all of it arrived. The next call retries the modules that failed.
pub(crate) async fn load(needs: Needs) -> bool {
    #[cfg(feature = "split")]
    split::load(needs).await;
    #[cfg(not(feature = "split"))]
    if needs.scripting {
        let _ = scripting_code::load().await;
    }
    has(needs)
}

/// Like [`load`], but it gives way to any download that the user waits for, and does nothing if the user saves data.
pub(crate) async fn prefetch(needs: Needs) -> bool {
    #[cfg(feature = "split")]
    if split::prefetch(&needs.modules().join(" ")).await.is_err() {
        return false;
    }
    load(needs).await
}

/// After a failure, the worker tries again by itself and reports the result.
pub(crate) async fn download_worker() {
    #[cfg(feature = "split")]
    let _ = split::download("worker").await;
}

/// The page has downloaded all of these modules already, so a worker gets them from the browser's cache.
pub(crate) async fn start_worker() {
    provide_built_in();
    let has_protocols = load(Needs::ALL_PROTOCOLS).await;
    #[cfg(feature = "split")]
    if has_protocols && split::worker().await.is_ok() {
        return;
    }
    #[cfg(not(feature = "split"))]
    if has_protocols {
        return in_worker::serve();
    }
    in_worker::report_failed_download();
}

#[cfg(feature = "split")]
mod split {
    use std::pin::Pin;

    use js_sys::futures::future_to_promise;
    use netsplit_protocols::code;
    use wasm_bindgen::JsValue;
    use wasm_bindgen::prelude::wasm_bindgen;
    use wasm_split_helpers::{SplitLoaderError, wasm_split};

    use super::{
        Needs, State, TOOLS, assignments::on_demand as assignment_views, has, in_worker, lazy, on_demand,
        scripting_code, sharding_code, views,
    };

    type Loaded = Result<(), SplitLoaderError>;

    #[wasm_bindgen]
    extern "C" {
        /// See `src/tools/bindgen-tool/fetch-modules.js`.
        #[wasm_bindgen(js_name = prefetchLabModules)]
        pub(super) fn prefetch(modules: &str) -> js_sys::Promise;

        #[wasm_bindgen(js_name = downloadLabModules)]
        pub(super) fn download(modules: &str) -> js_sys::Promise;
    }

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
            const PROTOCOLS: &[fn() -> js_sys::Promise] = &[$(|| start(Box::pin($module()))),*];
        };
    }
    netsplit_protocols::with_protocols!(protocol_modules);

    #[wasm_split(sharding, fallible)]
    fn sharding() -> Loaded {
        sharding_code::provide();
        Ok(())
    }

    #[wasm_split(scripting, fallible)]
    fn scripting() -> Result<js_sys::Promise, SplitLoaderError> {
        Ok(scripting_code::load())
    }

    async fn scripting_with_engine() -> Loaded {
        let _ = scripting().await?.await;
        Ok(())
    }

    #[wasm_split(watch, fallible)]
    fn watch() -> Loaded {
        views::provide_watch();
        Ok(())
    }

    #[wasm_split(tools, fallible)]
    fn tools() -> Loaded {
        views::provide_tools();
        // Otherwise the optimiser notices that no other value is ever stored, and makes the first module use this one directly.
        lazy::set(State::Here(std::hint::black_box(&TOOLS)));
        Ok(())
    }

    #[wasm_split(assignments, fallible)]
    fn assignments() -> Loaded {
        assignment_views::provide();
        Ok(())
    }

    #[wasm_split(worker, fallible)]
    pub(super) fn worker() -> Loaded {
        in_worker::serve();
        Ok(())
    }

    /// A promise runs without being awaited, so several downloads can run in parallel. The loader logs a failure.
    fn start(download: Pin<Box<dyn Future<Output = Loaded>>>) -> js_sys::Promise {
        future_to_promise(async { Ok(JsValue::from_bool(download.await.is_ok())) })
    }

    /// The protocols come before the tools, because they are much smaller and the sentence's menus wait for them.
    pub(super) async fn load(needs: Needs) {
        let missing = needs.protocols().filter(|entry| !on_demand::has_protocol(entry.index));
        let mut downloads: Vec<_> = missing.map(|entry| PROTOCOLS[usize::from(entry.index)]()).collect();
        downloads.extend(needs.sharding.then(|| start(Box::pin(sharding()))));
        downloads.extend(needs.watch.then(|| start(Box::pin(watch()))));
        let scripting = needs.scripting.then(|| start(Box::pin(scripting_with_engine())));
        let assignments = needs.assignments.then(|| start(Box::pin(assignments())));
        for download in downloads {
            let _ = download.await;
        }
        if needs.tools && has(Needs::ANY_RUN) {
            let _ = tools().await;
        }
        for download in [scripting, assignments].into_iter().flatten() {
            let _ = download.await;
        }
    }
}
