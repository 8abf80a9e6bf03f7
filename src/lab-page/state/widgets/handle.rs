//! How components read the lab, and act on it.

use std::cell::{Ref, RefCell, RefMut};
use std::rc::Rc;

use netsplit_lab::Lab;
use netsplit_lab::shell::To;
use netsplit_lab::state::downloads::Needs;
use netsplit_lab::state::run::side::Side;
use yew::{Callback, Event, KeyboardEvent, Properties};

use crate::state::browser::diagram_input::keystroke;
use crate::state::browser::platform::value;

pub(crate) type Act = Box<dyn Fn(&mut Lab, Side)>;
type SharedAct = Rc<dyn Fn(&mut Lab, Side)>;
type Handler<E> = Rc<dyn Fn(&mut Lab, Side, E)>;

pub(crate) fn act(action: impl Fn(&mut Lab, Side) + 'static) -> Option<Act> {
    Some(Box::new(action))
}

#[derive(Clone)]
pub(crate) struct Request {
    pub(crate) to: To,
    pub(crate) action: SharedAct,
    /// The request only tracks the pointer, so the panels don't need to re-render.
    pub(crate) follows: bool,
    /// The action waits until these parts of the program have been downloaded.
    pub(crate) needs: Needs,
    /// The action runs before the event's handler returns, after all earlier requests.
    pub(crate) is_immediate: bool,
}

impl Request {
    pub(crate) fn new(to: To, action: impl Fn(&mut Lab, Side) + 'static) -> Self {
        Self::of_shared(to, Rc::new(action))
    }

    fn of_shared(to: To, action: SharedAct) -> Self {
        Self { to, action, follows: false, needs: Needs::default(), is_immediate: false }
    }
}

/// A component's access to the lab. Yew re-renders a component when its properties differ, and handles differ whenever
/// `version` has advanced.
#[derive(Clone)]
pub(crate) struct Handle {
    lab: Rc<RefCell<Lab>>,
    version: u64,
    to: To,
    /// Whether it reads the lab that the map shows, which may be a preview. Actions always go to the user's lab.
    is_for_map: bool,
    dispatch: Callback<Request>,
}

#[derive(Properties, PartialEq)]
pub(crate) struct HandleProps {
    pub(crate) handle: Handle,
}

impl PartialEq for Handle {
    fn eq(&self, other: &Self) -> bool {
        self.version == other.version && self.to == other.to && Rc::ptr_eq(&self.lab, &other.lab)
    }
}

impl Handle {
    pub(crate) fn new(lab: Lab, dispatch: Callback<Request>) -> Self {
        Self { lab: Rc::new(RefCell::new(lab)), version: 0, to: To::Shown, is_for_map: false, dispatch }
    }

    #[cfg(test)]
    pub(crate) fn into_inner(self) -> Lab {
        Rc::into_inner(self.lab).expect("no component is left").into_inner()
    }

    pub(crate) fn advance_version(&mut self) {
        self.version += 1;
    }

    /// Drop the guard before any other read or action.
    pub(crate) fn read(&self) -> Ref<'_, Lab> {
        Ref::map(self.lab.borrow(), |lab| if self.is_for_map { lab.on_map() } else { lab })
    }

    /// For views that update their cached data before rendering.
    pub(crate) fn write(&self) -> RefMut<'_, Lab> {
        RefMut::map(self.lab.borrow_mut(), |lab| if self.is_for_map { lab.on_map_mut() } else { lab })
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

    pub(crate) fn for_map(&self, to: To) -> Self {
        Self { to, is_for_map: true, ..self.clone() }
    }

    /// A handle whose actions wait until these parts of the program have been downloaded.
    pub(crate) fn needing(&self, needs: Needs) -> Self {
        Self { dispatch: self.dispatch.reform(move |request| Request { needs, ..request }), ..self.clone() }
    }

    pub(crate) fn act(&self, action: impl Fn(&mut Lab, Side) + 'static) {
        self.dispatch.emit(Request::new(self.to, action));
    }

    /// Like [`Self::act`], for what a browser allows only during the user's gesture. The lab must not be borrowed.
    pub(crate) fn act_immediately(&self, action: impl Fn(&mut Lab, Side) + 'static) {
        self.dispatch.emit(Request { is_immediate: true, ..Request::new(self.to, action) });
    }

    pub(crate) fn follow(&self, action: impl Fn(&mut Lab, Side) + 'static) {
        self.dispatch.emit(Request { follows: true, ..Request::new(self.to, action) });
    }

    /// Use `handle.on(…).reform(…)` to extract data from the event.
    pub(crate) fn on<E: Clone + 'static>(&self, action: impl Fn(&mut Lab, Side, E) + 'static) -> Callback<E> {
        self.on_any(Rc::new(action))
    }

    /// Compiled once for each kind of event, not for each handler.
    fn on_any<E: Clone + 'static>(&self, action: Handler<E>) -> Callback<E> {
        let handle = self.clone();
        Callback::from(move |event: E| {
            let action = Rc::clone(&action);
            handle.act(move |lab, side| action(lab, side, event.clone()));
        })
    }

    /// For handlers that have to look at the event first.
    pub(crate) fn listen<E: 'static>(&self, act: impl Fn(&Self, E) + 'static) -> Callback<E> {
        let handle = self.clone();
        Callback::from(move |event| act(&handle, event))
    }

    pub(crate) fn press(&self, action: impl Fn(&mut Lab, Side) + 'static) -> Callback<yew::MouseEvent> {
        self.press_any(Rc::new(action))
    }

    fn press_any(&self, action: SharedAct) -> Callback<yew::MouseEvent> {
        let command = Request::of_shared(self.to, action);
        self.dispatch.reform(move |_| command.clone())
    }

    /// For SVG elements that act as buttons, which Enter and Space must also activate.
    pub(crate) fn press_or_key(
        &self,
        action: impl Fn(&mut Lab, Side) + Clone + 'static,
    ) -> (Callback<yew::MouseEvent>, Callback<KeyboardEvent>) {
        let pushed = action.clone();
        let pushed = move |sign: &str, _| match sign {
            "Enter" | " " => act(pushed.clone()),
            _ => None,
        };
        (self.press(action), self.keys(pushed))
    }

    pub(crate) fn enter<E: AsRef<Event> + 'static>(
        &self,
        action: impl Fn(&mut Lab, Side, String) + 'static,
    ) -> Callback<E> {
        self.on(action).reform(|event: E| value(event.as_ref()))
    }

    /// Handles keys. A key that maps to an action doesn't propagate.
    pub(crate) fn keys(
        &self,
        key_action: impl Fn(&str, bool) -> Option<Act> + 'static,
    ) -> Callback<KeyboardEvent> {
        self.listen(move |handle, event: KeyboardEvent| {
            let key = keystroke(&event);
            if let Some(act) = key.find(|sign| key_action(sign, key.shift)) {
                event.prevent_default();
                event.stop_propagation();
                handle.act(act);
            }
        })
    }
}
