//! The root component, which passes Yew's messages and the components' requests to the [`Shell`].
//!
//! After a slow render, Yew delivers messages in a later task, where Safari no longer lets the page use the clipboard. So
//! requests have their own queue, which an immediate request empties without waiting for Yew.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::{Rc, Weak};

use yew::prelude::*;

use super::arrival::Arrival;
use super::{Msg, Shell};
use crate::state::widgets::handle::Request;

/// The requests that the shell has yet to handle, oldest first.
pub(super) type Requests = Rc<RefCell<VecDeque<Request>>>;

pub(crate) struct Root(Rc<RefCell<Shell>>);

impl Component for Root {
    type Message = Msg;
    type Properties = Arrival;

    fn create(ctx: &Context<Self>) -> Self {
        Self(Rc::new_cyclic(|shell: &Weak<RefCell<Shell>>| {
            let requests = Requests::default();
            let (shell, queue, link) = (shell.clone(), Rc::clone(&requests), ctx.link().clone());
            let dispatch = Callback::from(move |request: Request| {
                let shell = shell.upgrade().filter(|_| request.is_immediate);
                queue.borrow_mut().push_back(request);
                match shell.as_ref().and_then(|shell| shell.try_borrow_mut().ok()) {
                    Some(mut shell) => while shell.take_request() {},
                    None => link.send_message(Msg::Requested),
                }
            });
            RefCell::new(Shell::new(ctx, requests, dispatch))
        }))
    }

    fn update(&mut self, _ctx: &Context<Self>, msg: Msg) -> bool {
        self.0.borrow_mut().take(msg)
    }

    fn view(&self, _ctx: &Context<Self>) -> Html {
        self.0.borrow().view()
    }

    fn rendered(&mut self, _ctx: &Context<Self>, first_render: bool) {
        self.0.borrow_mut().rendered(first_render);
    }
}
