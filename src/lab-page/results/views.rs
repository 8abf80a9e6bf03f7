//! [`ViewCode`] says how a view is drawn. Each view declares one, and the [module](crate::shell::modules) that has its code
//! provides it.
//!
//! A part of a view reads the lab, and passes plain data and callbacks to the view's components.

use std::cell::Cell;

use netsplit_lab::results::status::Tone;
use netsplit_lab::state::views::Kind;

use super::buttons::Buttons;
use crate::state::widgets::panel::View;
use crate::state::widgets::prelude::*;

pub(crate) struct ViewCode {
    pub(crate) kind: Kind,
    /// The class of `main` while the view has the column.
    pub(crate) class: fn(&Lab) -> Option<&'static str>,
    pub(crate) column: Column,
    /// They take the place of the load's controls.
    pub(crate) controls: fn(&Handle) -> Option<Html>,
    pub(crate) above_map: View,
    pub(crate) on_map: View,
    pub(crate) below_map: View,
}

#[derive(Clone, Copy)]
pub(crate) enum Column {
    /// The shell draws the headline. `body` gets its tone, and `buttons` the run's own buttons.
    BelowHeadline {
        body: fn(&Handle, Tone) -> Html,
        buttons: fn(&Handle, Buttons) -> Html,
    },
    Whole(View),
}

impl ViewCode {
    /// A view that has only its column.
    pub(crate) const fn new(kind: Kind, column: Column) -> Self {
        let nothing: View = |_| Html::default();
        Self {
            kind,
            class: |_| None,
            column,
            controls: |_| None,
            above_map: nothing,
            on_map: nothing,
            below_map: nothing,
        }
    }
}

thread_local! {
    static PROVIDED: [Cell<Option<&'static ViewCode>>; Kind::ALL.len()] = const { [const { Cell::new(None) }; Kind::ALL.len()] };
}

/// It replaces any earlier code of the same kind.
pub(crate) fn provide(code: &'static ViewCode) {
    // Otherwise the optimiser may make the first module use it directly.
    PROVIDED.with(|all| all[code.kind as usize].set(Some(std::hint::black_box(code))));
}

/// `None` until its module has been downloaded.
pub(crate) fn code(kind: Kind) -> Option<&'static ViewCode> {
    PROVIDED.with(|all| all[kind as usize].get())
}
