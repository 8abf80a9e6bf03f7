//! Manages the web workers: one per job queue, started on demand. Each runs this program too (`in_worker.rs`). Their
//! reports are passed to the lab, and so are tasks that no worker accepted.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use js_sys::{Array, Uint8Array};
use netsplit_lab::state::page::job_queue::JobQueue;
use netsplit_lab::state::worker::{Report, Task, report_of, task_bytes};
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{MessageEvent, Worker};

use super::texts;
use crate::state::browser::platform::file_address;
use crate::state::widgets::prelude::*;

const SCRIPT: &str = "static/worker.js";
/// The timeout for loading a worker's module. It allows for the slowest connection that could load the page itself.
const LOAD_TIMEOUT_MS: u32 = 20_000;

struct Running {
    worker: Worker,
    /// Tasks that were queued before the module loaded; `None` once it has.
    waiting: Rc<RefCell<Option<Vec<Task>>>>,
    _on_message: Closure<dyn FnMut(MessageEvent)>,
    _on_error: Closure<dyn FnMut(web_sys::Event)>,
    _timeout: Timeout,
}

pub(crate) struct Workers {
    running: BTreeMap<JobQueue, Running>,
    handle: Handle,
}

impl Workers {
    pub(crate) fn new(handle: Handle) -> Self {
        Self { running: BTreeMap::new(), handle }
    }

    pub(crate) fn give(&mut self, queue: JobQueue, task: Task) {
        if !self.running.contains_key(&queue)
            && let Some(running) = Running::new(queue, &self.handle)
        {
            self.running.insert(queue, running);
        }
        let Some(running) = self.running.get(&queue) else {
            return self.handle.act(move |lab, _| lab.on_worker_lost(queue, vec![task.clone()]));
        };
        match &mut *running.waiting.borrow_mut() {
            Some(waiting) => waiting.push(task),
            None => post(&running.worker, &task),
        }
    }

    pub(crate) fn stop(&mut self, queue: JobQueue) {
        if let Some(running) = self.running.remove(&queue) {
            running.worker.set_onmessage(None);
            running.worker.set_onerror(None);
            running.worker.terminate();
        }
    }
}

fn post(worker: &Worker, task: &Task) {
    // Posting fails only for what can't be cloned.
    let _ = worker.post_message(&Uint8Array::from(task_bytes(task).as_slice()));
}

impl Running {
    fn new(queue: JobQueue, handle: &Handle) -> Option<Self> {
        let worker = Worker::new(&file_address(SCRIPT)).ok()?;
        let waiting = Rc::new(RefCell::new(Some(Vec::new())));
        let on_message = {
            let (handle, waiting, worker) = (handle.clone(), Rc::clone(&waiting), worker.clone());
            Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
                // The first message signals that the module has loaded.
                for task in waiting.take().into_iter().flatten() {
                    post(&worker, &task);
                }
                for report in Array::from(&event.data()).iter() {
                    let report = report_of(&Uint8Array::new(&report).to_vec())
                        .unwrap_or_else(|| Report::Failed(texts::OTHER_VERSION.to_owned()));
                    handle.act(move |lab, _| lab.on_report(queue, report.clone()));
                }
            })
        };
        let on_error = {
            let (handle, waiting) = (handle.clone(), Rc::clone(&waiting));
            move || {
                let undone = waiting.take().unwrap_or_default();
                handle.act(move |lab, _| lab.on_worker_lost(queue, undone.clone()));
            }
        };
        let timeout = {
            let (on_error, waiting) = (on_error.clone(), Rc::clone(&waiting));
            Timeout::new(LOAD_TIMEOUT_MS, move || {
                if waiting.borrow().is_some() {
                    on_error();
                }
            })
        };
        let on_error = Closure::<dyn FnMut(web_sys::Event)>::new(move |_: web_sys::Event| on_error());
        worker.set_onmessage(Some(on_message.as_ref().unchecked_ref()));
        worker.set_onerror(Some(on_error.as_ref().unchecked_ref()));
        Some(Self { worker, waiting, _on_message: on_message, _on_error: on_error, _timeout: timeout })
    }
}

#[cfg(test)]
mod tests;
