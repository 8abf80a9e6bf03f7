//! Trends of the first screen's settings. The experiments test the named plots.

use super::view::View;
use crate::Lab;
use crate::compare::pin::switch_to;
use crate::compare::pin::tests::{hash, open, pin, slide};
use crate::compare::trade::tests::{first_screen, row, try_remedies};
use crate::shell::tests::driver::Driver;
use crate::state::page::emphasis::plain;
use crate::state::views::Kind;

fn pinned(name: &str) -> Lab {
    let mut lab = first_screen(3_000);
    pin(&mut lab, name);
    try_remedies(&mut lab);
    lab
}

fn trend(lab: &Lab) -> View {
    lab.trend().unwrap()
}

fn headline(lab: &mut Lab) -> String {
    plain(&lab.result_headline().unwrap().status.text).replace('\u{a0}', " ")
}

#[test]
fn a_trend_plots_the_gain_and_the_price_with_the_tables_figures() {
    let mut lab = pinned("cache_ms");
    slide(&mut lab, 500.0);
    let View { plots, stops, is_final, .. } = trend(&lab);
    assert!(is_final && (7..=8).contains(&stops.len()));
    assert_eq!(plots.iter().map(|plot| plot.id).collect::<Vec<_>>(), ["read-ms", "stale"]);
    let own = stops.iter().position(|stop| stop.is_current).unwrap();
    let said = headline(&mut lab);
    lab.apply(|lab| switch_to(&mut lab.workspace, Kind::Table));
    try_remedies(&mut lab);
    assert_eq!([0, own].map(|stop| plots[0].points[stop].as_ref().unwrap().0), row(&lab, "read-ms"));
    assert!(said.contains(" ms without a cache. But ") && said.ends_with("are stale, not 0%."), "{said}");
}

#[test]
fn a_setting_that_changes_nothing_gets_a_flat_plot_of_latency() {
    let mut lab = pinned("phi");
    assert_eq!(trend(&lab).plots.iter().map(|plot| plot.id).collect::<Vec<_>>(), ["write-ms"]);
    assert!(headline(&mut lab).ends_with("no measurable difference in this run."));
}

#[test]
fn a_link_keeps_the_column_and_an_older_one_opens_on_its_table() {
    let mut lab = pinned("cache_ms");
    slide(&mut lab, 500.0);
    let link = hash(&lab);
    assert_eq!(headline(&mut open(&link)), headline(&mut lab));
    assert_eq!(open(&link.replace("&column=trend", "")).workspace.top(), Kind::Table);
    lab.apply(|lab| switch_to(&mut lab.workspace, Kind::Meters));
    assert_eq!(open(&hash(&lab)).workspace.top(), Kind::Meters);
}

#[test]
fn a_links_nonsense_is_ignored() {
    let link = hash(&pinned("cache_ms"));
    let mut lab = open(&format!("{link}&stops=NaN,-1,inf,x&plots=what,stale:NaN&over=9,1e300,2"));
    assert!(trend(&lab).is_final && headline(&mut lab).starts_with("No read is stale"));
}

#[test]
fn a_trend_compares_no_latency_with_one_that_leaves_out_most_requests() {
    let link = hash(&pinned("timeout_ms"));
    let mut lab = open(&format!("{link}&stops=20,1650"));
    for timeout_ms in [20.0, 1_650.0] {
        slide(&mut lab, timeout_ms);
        let plots = trend(&lab).plots;
        assert!(plots[0].id == "failed" && plots.iter().all(|plot| !plot.id.ends_with("-ms")), "{plots:?}");
        let said = headline(&mut lab);
        assert!(said.contains("of requests fail") && !said.contains(" take "), "{said}");
    }
}

#[test]
fn the_few_requests_that_survive_meet_no_target() {
    let link = hash(&pinned("timeout_ms"));
    let mut lab = open(&format!("{link}&stops=20,1650&plots=read-ms:100"));
    slide(&mut lab, 20.0);
    let said = headline(&mut lab);
    assert!(
        said.starts_with("This design misses a target.") && said.ends_with("of requests fail."),
        "{said}"
    );
}
