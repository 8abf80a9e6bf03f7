//! Reports the size of an element whenever it changes.

use netsplit_diagram::Canvas;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};

/// Above this size the picture is enlarged, so that its text stays readable on a projector.
const LARGEST: Canvas = Canvas { width: 1150.0, height: 380.0 };

/// Dropping it ends the reports.
pub struct SizeWatch {
    observer: ResizeObserver,
    _callback: Closure<dyn Fn()>,
}

impl SizeWatch {
    pub fn new(element: Element, report: impl Fn(Canvas) + 'static) -> Option<Self> {
        let watched = element.clone();
        let callback = Closure::<dyn Fn()>::new(move || canvas(&watched).into_iter().for_each(&report));
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        observer.observe(&element);
        Some(Self { observer, _callback: callback })
    }
}

impl Drop for SizeWatch {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}

/// `None` while the element is hidden.
pub(crate) fn canvas(element: &Element) -> Option<Canvas> {
    // A pixel is left over, because a rounded-up picture would get a scroll bar.
    let (width, height) = (f64::from(element.client_width()), f64::from(element.client_height()) - 1.0);
    let scale = (width / LARGEST.width).min(height / LARGEST.height).max(1.0);
    (width > 0.0 && height > 0.0).then_some(Canvas { width: width / scale, height: height / scale })
}
