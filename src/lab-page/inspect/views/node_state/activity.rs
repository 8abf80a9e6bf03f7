//! The messages in flight and the recent events, of one node or of the whole cluster.

use netsplit_lab::map::messages::LISTED;
use netsplit_sim::frame::FlightFrame;
use netsplit_sim::trace::EventKind;

use crate::inspect::views::texts;
use crate::state::browser::platform::element_id;
use crate::state::widgets::buttons::moment;
use crate::state::widgets::prelude::*;

const RECENT: usize = 16;

pub(super) fn messages(lab: &Lab, of: Option<NodeId>, handle: &Handle) -> Html {
    let flights = lab.shown_run().messages_of(of);
    let message = |(place, flight): (usize, &&FlightFrame)| {
        // The copies of a duplicated message have the same id, but keys and element ids have to be unique.
        let copy = flights[..place].iter().filter(|earlier| earlier.message == flight.message).count();
        let target = Target::Message(flight.message);
        let (carried, arrival) = (lab.shown_run().carried(flight), lab.shown_run().arrival(flight));
        html! {
            <li key={format!("{}-{copy}", flight.message.0)}>
                <button type="button" id={(copy == 0).then(|| element_id(target))} data-message={flight.message.0.to_string()}
                    data-held={flight.held.is_some().to_string()} aria-haspopup="dialog"
                    onclick={handle.press(move |lab, side| lab.maps[side].open_menu(&mut lab.workspace, target))}>
                    <span><b>{ lab.shown_run().describe_message(flight, &lab.shown_run().shown_names) }</b><i>{
                        if carried.is_empty() { arrival } else { format!("{carried} · {arrival}") }
                    }</i></span>
                </button>
            </li>
        }
    };
    html! {
        <section>
            <h3>{ texts::IN_FLIGHT }</h3>
            if flights.is_empty() { <p class="nothing">{ texts::NO_MESSAGES }</p> }
            <ul class="messages">{ for flights.iter().take(LISTED).enumerate().map(message) }</ul>
            if flights.len() > LISTED { <p class="small">{ texts::and_more(flights.len() - LISTED) }</p> }
        </section>
    }
}

pub(super) fn events(lab: &Lab, of: Option<NodeId>, handle: &Handle) -> Html {
    // A script has no way to report such events.
    if lab.shown_run().is_scripted() {
        return Html::default();
    }
    let cluster = lab.shown_run().session.cluster();
    let mine = |kind: EventKind| match (kind, of) {
        (EventKind::Noted { node, .. }, Some(of)) => node == of,
        _ => true,
    };
    let latest = lab.shown_run().markers.latest(cluster.trace());
    let latest: Vec<_> = latest
        .filter(|(_, event)| mine(event.kind) && lab.shown_run().is_visible(event))
        .take(RECENT)
        .collect();
    html! {
        <section>
            <h3>{ texts::RECENT_EVENTS }</h3>
            if latest.is_empty() { <p class="nothing">{ texts::NO_RECENT_EVENTS }</p> }
            <ol class="recent" data-happened={latest.len().to_string()}>
                { for latest.iter().map(|(id, event)| {
                    let words = describe::event(*id, cluster, lab.shown_run().session.about(), &lab.shown_run().shown_names);
                    html! { <li>{ moment(event.at, words, handle) }</li> }
                }) }
            </ol>
        </section>
    }
}
