//! The row of buttons at the end of the column.

use netsplit_lab::results::status::Status;

use super::status::{Repairs, why_or_skip};
use crate::state::widgets::lazy::SHARDING;
use crate::state::widgets::prelude::*;

/// The run's own buttons. A view may add its offer, and leave out the buttons that don't go with it.
#[derive(Default)]
pub(crate) struct Buttons {
    /// A line above the row.
    pub(crate) switches: Html,
    /// A sentence before the offer.
    pub(crate) note: Html,
    pub(crate) offer: Option<Html>,
    /// The button that gives the nodes a capacity, and whether it is the main offer.
    pub(crate) capacity: Option<(Html, bool)>,
    pub(crate) of_shards: Html,
    pub(crate) repairs: Repairs,
    pub(crate) why: Html,
}

impl Buttons {
    /// `status` is the headline's, if there is one. In a comparison each run's sentence has its own “Why?”.
    pub(crate) fn of_run(handle: &Handle, status: Option<&Status>, repairs: Repairs) -> Self {
        let (lab, code) = (&*handle.read(), SHARDING.get());
        let Some(status) = status else { return Self::default() };
        Self {
            capacity: code
                .filter(|_| lab.page().has_tools())
                .and_then(|code| (code.capacity_button)(lab, handle)),
            of_shards: code
                .filter(|_| lab.shown_run().shows_shards())
                .map(|code| (code.status_button)(lab, handle))
                .unwrap_or_default(),
            repairs,
            why: if lab.is_comparing() {
                Html::default()
            } else {
                why_or_skip(lab, Side::A, status.why, handle)
            },
            ..Self::default()
        }
    }

    /// Every view's row has the same shape, so that a button keeps the focus when the view changes.
    pub(crate) fn row(self) -> Html {
        let Self { switches, note, offer, capacity, of_shards, repairs, why } = self;
        let Repairs { others, heal, hold } = repairs;
        let (capacity, offers_capacity) = capacity.unwrap_or_default();
        let (has_offer, count) =
            (offer.is_some() || offers_capacity, others.len() + usize::from(heal.is_some()));
        // An offer's small line keeps its room while there is a fault.
        let class = classes!(
            "actions",
            has_offer.then_some("with-offer"),
            (has_offer || count > 0).then_some("tall"),
            (count > 1).then_some("many")
        );
        html! {
            <>
                { switches }
                <div {class} onclick={hold}>
                    { note }{ offer.unwrap_or_default() }{ capacity }{ of_shards }<>{ for others }</>{ heal.unwrap_or_default() }{ why }
                </div>
            </>
        }
    }
}
