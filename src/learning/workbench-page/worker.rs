//! Both ends of the worker that runs the tests. `static/scripts/exercise-worker.js` starts it. Jobs and updates are JSON.

use gloo::events::EventListener;
use netsplit_exercises::catalogue;
use netsplit_workbench::job::{Job, Update};
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, Worker};
use yew::Callback;

use crate::{browser, texts};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = postMessage)]
    fn post_message(text: &str);
}

/// Gives the worker's script the function `runTests`.
pub fn serve() {
    netsplit_scripting::provide();
    let run = Closure::<dyn Fn(String)>::new(|text: String| {
        let job: Job = serde_json::from_str(&text).expect("the same program wrote the job");
        let exercise = catalogue::find(&job.exercise).expect("the page has found the same exercise");
        job.run(&exercise, |update| {
            post_message(&serde_json::to_string(&update).expect("an update is plain data"));
        });
    });
    js_sys::Reflect::set(&js_sys::global(), &"runTests".into(), &run.into_js_value())
        .expect("the global object is extensible");
}

/// Dropping it ends the worker, and with it the job in progress.
pub(crate) struct Tester {
    worker: Worker,
    _listeners: [EventListener; 2],
}

impl Tester {
    pub(crate) fn start(report: &Callback<Update>) -> Option<Self> {
        let lost = || Update::Problem(texts::WORKER_FAILED.to_owned());
        let Ok(worker) = Worker::new(&browser::file("static/exercise-worker.js")) else {
            report.emit(lost());
            return None;
        };
        let listeners = ["message", "error"].map(|name| {
            let report = report.clone();
            EventListener::new(&worker, name, move |event| {
                let text = event.dyn_ref::<MessageEvent>().and_then(|event| event.data().as_string());
                report.emit(text.and_then(|text| serde_json::from_str(&text).ok()).unwrap_or_else(lost));
            })
        });
        Some(Self { worker, _listeners: listeners })
    }

    pub(crate) fn run(&self, job: &Job) {
        let text = serde_json::to_string(job).expect("a job is plain data");
        self.worker.post_message(&text.into()).expect("a string can be posted");
    }
}

impl Drop for Tester {
    fn drop(&mut self) {
        self.worker.terminate();
    }
}
