//! Reports the size of an element whenever it changes.

use netsplit_browser::element::Watch;
use netsplit_diagram::Canvas;
use web_sys::Element;

/// Above this size the picture is enlarged, so that its text stays readable on a projector.
const LARGEST: Canvas = Canvas { width: 1150.0, height: 380.0 };

/// Dropping the result ends the reports.
pub fn watch_size(element: &Element, report: impl Fn(Canvas) + 'static) -> Option<Watch> {
    Watch::new(element, move |element| canvas(element).into_iter().for_each(&report))
}

/// `None` while the element is hidden.
pub(crate) fn canvas(element: &Element) -> Option<Canvas> {
    // A pixel is left over, because a rounded-up picture would get a scroll bar.
    let (width, height) = (f64::from(element.client_width()), f64::from(element.client_height()) - 1.0);
    let scale = (width / LARGEST.width).min(height / LARGEST.height).max(1.0);
    (width > 0.0 && height > 0.0).then_some(Canvas { width: width / scale, height: height / scale })
}
