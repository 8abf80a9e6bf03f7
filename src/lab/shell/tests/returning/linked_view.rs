//! A link remembers the open view.

use netsplit_sim::ids::{Key, NodeId};

use super::driver::Driver;
use super::{page, settle};
use crate::design::sharding::ring;
use crate::state::page::panels::Panel;
use crate::state::run::side::Side;
use crate::state::workspace::runs::Sides;
use crate::{Lab, Route};

pub(super) fn example(id: &str) -> Lab {
    open(&format!("#/example/{id}"))
}

pub(super) fn open(hash: &str) -> Lab {
    let mut lab = page(hash);
    settle(&mut lab);
    lab
}

/// The fragment of the link that Share copies.
pub(super) fn share(lab: &mut Lab) -> String {
    lab.deliver_events();
    lab.apply(|lab| lab.teach.share.open(&mut lab.workspace));
    let address = &lab.teach.share.card().expect("it is open").address;
    address[address.find('#').expect("it has a fragment")..].to_owned()
}

pub(super) fn suffix(address: &str) -> &str {
    address.split_once('?').map_or("", |(_, suffix)| suffix)
}

#[test]
fn a_link_opens_the_tab_the_selection_and_the_meters_of_its_sender() {
    let mut sender = example("raft-on-a-ring");
    assert_eq!(suffix(&share(&mut sender)), "raft&sharding");
    sender.inspect_node(Side::A, Some(NodeId(1)));
    sender.workspace.page.panel = Some(Panel::METRICS);
    sender.workspace.watch(Key(2));
    sender.run_mut(Side::A).pointed.select_shard(Key(4));
    ring::show(&mut sender.workspace, Side::A, true);
    sender.results.meters.show_by_client(true);
    let hash = share(&mut sender);
    let view = "node=2&selected-shard=5&show=ring&meters=client";
    assert_eq!(suffix(&hash), format!("raft&sharding&key=3&tab=metrics&{view}"));
    let snippet = sender.snippet(Side::A).expect("the card is open").replace("&amp;", "&");
    assert!(snippet.contains(&format!("?raft&sharding&key=3&{view}\"")), "{snippet}");

    let mut lab = open(&hash);
    assert!(lab.page().is_open(Panel::METRICS) && lab.run(Side::A).shows_ring());
    assert_eq!((lab.run(Side::A).selected_node(), lab.workspace.watched()), (Some(NodeId(1)), Key(2)));
    assert_eq!(share(&mut lab), hash);
}

#[test]
fn unknown_and_invalid_values_are_ignored() {
    let plain = share(&mut example("three-cities"));
    for view in [
        "tab=nothing&node=0&key=0&show=&meters=both&latency&why=stale-99999&side=b&later=1",
        "tab=grades&node=4&key=99999999999999999999&selected-key=1&why=&=&&",
        "tab=compare&node=-1&key=7&why=b-shard-1",
        // Earlier versions wrote these.
        "latency=reads",
        "latency=writes",
    ] {
        let mut lab = open(&format!("{plain}?{view}"));
        assert!(lab.workspace.out.notices().is_empty(), "{view}");
        assert_eq!(share(&mut lab), plain, "{view}");
    }
    assert_eq!(open("#/lab/3.damaged?tab=events").page().panel, None);
}

#[test]
fn a_comparison_remembers_its_tab_and_its_side() {
    let mut sender = example("three-cities");
    sender.start_comparison();
    settle(&mut sender);
    let plain = share(&mut sender);
    assert_eq!(suffix(&plain), "");
    sender.choose_sides(Sides::A);
    for (panel, view) in [(Some(Panel::EVENTS), "tab=events&side=a"), (None, "tab=none&side=a")] {
        sender.workspace.page.panel = panel;
        let hash = share(&mut sender);
        assert_eq!((suffix(&hash), Route::parse(&hash)), (view, Route::parse(&plain)));
        let lab = open(&hash);
        assert_eq!((lab.page().panel, lab.workspace.runs.chosen()), (panel, Sides::A));
    }
}
