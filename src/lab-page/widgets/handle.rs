//! How components read the lab, and act on it.

use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;

use netsplit_lab::Lab;
use netsplit_lab::run::side::Side;
use netsplit_lab::shell::To;
use yew::{Callback, Event, KeyboardEvent, Properties};

use crate::browser::diagram_input::keystroke;
use crate::browser::platform::value;

pub(crate) type Act = Box<dyn Fn(&mut Lab, Side)>;
type SharedAct = Rc<dyn Fn(&mut Lab, Side)>;
type Handler<E> = Rc<dyn Fn(&mut Lab, Side, E)>;

pub(crate) fn act(what: impl Fn(&mut Lab, Side) + 'static) -> Option<Act> {
    Some(Box::new(what))
}

#[derive(Clone)]
pub(crate) struct Request {
    pub(crate) to: To,
    pub(crate) what: SharedAct,
    /// It only follows the pointer, so the panels need not be drawn again.
    pub(crate) follows: bool,
}

impl Request {
    pub(crate) fn new(to: To, what: impl Fn(&mut Lab, Side) + 'static) -> Self {
        Self { to, what: Rc::new(what), follows: false }
    }
}

/// The lab at one moment. Yew draws a component again when its properties differ, and they differ with each beat.
#[derive(Clone)]
pub(crate) struct Handle {
    lab: Rc<RefCell<Lab>>,
    beat: u64,
    to: To,
    does: Callback<Request>,
}

#[derive(Properties, PartialEq)]
pub(crate) struct HandleProps {
    pub(crate) handle: Handle,
}

impl PartialEq for Handle {
    fn eq(&self, other: &Self) -> bool {
        self.beat == other.beat && self.to == other.to && Rc::ptr_eq(&self.lab, &other.lab)
    }
}

impl Handle {
    pub(crate) fn new(lab: Lab, does: Callback<Request>) -> Self {
        Self { lab: Rc::new(RefCell::new(lab)), beat: 0, to: To::Shown, does }
    }

    #[cfg(test)]
    pub(crate) fn into_inner(self) -> Lab {
        Rc::into_inner(self.lab).expect("no component is left").into_inner()
    }

    pub(crate) fn beat(&mut self) {
        self.beat += 1;
    }

    /// Drop it before anything else is read or done.
    pub(crate) fn read(&self) -> Ref<'_, Lab> {
        self.lab.borrow()
    }

    /// For views that first update what they remember of the run.
    pub(crate) fn write(&self) -> RefMut<'_, Lab> {
        self.lab.borrow_mut()
    }

    /// Like `write`, for timers. `None` after a panic.
    pub(crate) fn try_write(&self) -> Option<RefMut<'_, Lab>> {
        self.lab.try_borrow_mut().ok()
    }

    /// Reads the lab, with the side that this handle is for.
    pub(crate) fn look<T>(&self, look: impl FnOnce(&mut Lab, Side) -> T) -> T {
        let mut lab = self.write();
        let side = self.side(&lab);
        look(&mut lab, side)
    }

    pub(crate) fn side(&self, lab: &Lab) -> Side {
        self.to.side(lab)
    }

    pub(crate) fn target(&self) -> To {
        self.to
    }

    pub(crate) fn to(&self, to: To) -> Self {
        Self { to, ..self.clone() }
    }

    pub(crate) fn act(&self, what: impl Fn(&mut Lab, Side) + 'static) {
        self.does.emit(Request::new(self.to, what));
    }

    pub(crate) fn follow(&self, what: impl Fn(&mut Lab, Side) + 'static) {
        self.does.emit(Request { follows: true, ..Request::new(self.to, what) });
    }

    /// Use `handle.on(…).reform(…)` to read what only the event knows.
    pub(crate) fn on<E: Clone + 'static>(&self, what: impl Fn(&mut Lab, Side, E) + 'static) -> Callback<E> {
        self.on_any(Rc::new(what))
    }

    /// Compiled once for each kind of event, not for each handler.
    fn on_any<E: Clone + 'static>(&self, what: Handler<E>) -> Callback<E> {
        let handle = self.clone();
        Callback::from(move |told: E| {
            let what = Rc::clone(&what);
            handle.act(move |lab, side| what(lab, side, told.clone()));
        })
    }

    /// For handlers that have to look at the event first.
    pub(crate) fn listen<E: 'static>(&self, act: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let handle = self.clone();
        Callback::from(move |told| act(&handle, told))
    }

    pub(crate) fn press(&self, what: impl Fn(&mut Lab, Side) + 'static) -> Callback<yew::MouseEvent> {
        self.press_any(Rc::new(what))
    }

    fn press_any(&self, what: SharedAct) -> Callback<yew::MouseEvent> {
        let command = Request { to: self.to, what, follows: false };
        self.does.reform(move |_| command.clone())
    }

    /// For SVG elements that act as buttons: Enter and Space have to press them too.
    pub(crate) fn press_or_key(
        &self,
        what: impl Fn(&mut Lab, Side) + Clone + 'static,
    ) -> (Callback<yew::MouseEvent>, Callback<KeyboardEvent>) {
        let pushed = what.clone();
        let pushed = move |sign: &str, _| match sign {
            "Enter" | " " => act(pushed.clone()),
            _ => None,
        };
        (self.press(what), self.keys(pushed))
    }

    pub(crate) fn enter<E: AsRef<Event> + 'static>(
        &self,
        what: impl Fn(&mut Lab, Side, String) + 'static,
    ) -> Callback<E> {
        self.on(what).reform(|event: E| value(event.as_ref()))
    }

    /// Keys that mean something here go no further.
    pub(crate) fn keys(
        &self,
        means: impl Fn(&str, bool) -> Option<Act> + 'static,
    ) -> Callback<KeyboardEvent> {
        self.listen(move |handle, event: KeyboardEvent| {
            let key = keystroke(&event);
            if let Some(act) = key.find(|sign| means(sign, key.shift)) {
                event.prevent_default();
                event.stop_propagation();
                handle.act(act);
            }
        })
    }
}
