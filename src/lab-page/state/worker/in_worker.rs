//! The lab's program inside a web worker. It receives tasks and sends reports, both as bytes. The work itself is defined in
//! `netsplit_lab::state::worker`.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::{Array, Uint8Array};
use netsplit_lab::state::worker::{Report, Worker, report_bytes, task_of};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::{Closure, wasm_bindgen};
use web_sys::{DedicatedWorkerGlobalScope, MessageChannel, MessageEvent, MessagePort};

/// How often the worker reports and checks for new tasks.
const SLICE_MS: f64 = 30.0;

#[wasm_bindgen]
extern "C" {
    /// See `static/scripts/worker.js`.
    #[wasm_bindgen(js_name = loadScriptEngine)]
    fn load_script_engine() -> js_sys::Promise;

    #[wasm_bindgen(js_name = reportFailedDownload)]
    pub(crate) fn report_failed_download();
}

/// All protocols must have been provided.
pub(crate) fn serve() {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    let worker = Rc::new(RefCell::new(Worker::default()));
    // A message to itself arrives immediately, whereas the browser would delay a timer.
    let Ok(channel) = MessageChannel::new() else { return };
    let again = channel.port2();
    let on_slice = {
        let (scope, worker, again) = (scope.clone(), Rc::clone(&worker), again.clone());
        Closure::<dyn FnMut()>::new(move || slice(&scope, &worker, &again))
    };
    channel.port1().set_onmessage(Some(on_slice.as_ref().unchecked_ref()));
    on_slice.forget();
    let on_task = {
        let scope = scope.clone();
        Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
            let bytes = Uint8Array::new(&event.data()).to_vec();
            match task_of(&bytes) {
                Some(task) => {
                    worker.borrow_mut().begin(task);
                    if worker.borrow().needs_engine() {
                        js_sys::futures::spawn_local(load_engine(
                            scope.clone(),
                            Rc::clone(&worker),
                            again.clone(),
                        ));
                    } else {
                        schedule_slice(&again);
                    }
                }
                // The page can't decode an empty report, so it reports a version mismatch.
                None => post(&scope, &Array::of1(&Uint8Array::new_with_length(0))),
            }
        })
    };
    scope.set_onmessage(Some(on_task.as_ref().unchecked_ref()));
    on_task.forget();
    // The page waits for this before it posts its first task.
    send(&scope, &[]);
}

async fn load_engine(scope: DedicatedWorkerGlobalScope, worker: Rc<RefCell<Worker>>, again: MessagePort) {
    if load_script_engine().await.is_ok() {
        netsplit_scripting::provide();
    }
    let failure = worker.borrow_mut().on_engine_loaded();
    match failure {
        Some(report) => send(&scope, &[report]),
        None => schedule_slice(&again),
    }
}

fn slice(scope: &DedicatedWorkerGlobalScope, worker: &Rc<RefCell<Worker>>, again: &MessagePort) {
    let began = now_ms(scope);
    let mut reports = Vec::new();
    let mut worker = worker.borrow_mut();
    while worker.is_busy() && now_ms(scope) - began < SLICE_MS {
        reports.extend(worker.work());
    }
    if !reports.is_empty() {
        send(scope, &reports);
    }
    if worker.is_busy() {
        schedule_slice(again);
    }
}

fn now_ms(scope: &DedicatedWorkerGlobalScope) -> f64 {
    scope.performance().map_or(f64::INFINITY, |performance| performance.now())
}

fn schedule_slice(again: &MessagePort) {
    let _ = again.post_message(&wasm_bindgen::JsValue::NULL);
}

/// An empty list signals that the worker has loaded.
fn send(scope: &DedicatedWorkerGlobalScope, reports: &[Report]) {
    let list: Array =
        reports.iter().map(|report| Uint8Array::from(report_bytes(report).as_slice())).collect();
    post(scope, &list);
}

fn post(scope: &DedicatedWorkerGlobalScope, list: &Array) {
    // Posting fails only for what can't be cloned.
    let _ = scope.post_message(list);
}
