//! The tabs, and the names by which links have ever reached their content.

use super::*;

/// Each released panel, and pieces of its content.
const RELEASED: [(&str, &[&str]); 16] = [
    ("inside", &["data-row=", "Messages in flight"]),
    ("data", &["data-replica=", "data-differing"]),
    ("split", &["balance.variation", "moved.keys", "available.down_2", "Multi-key queries"]),
    ("words", &["k1, k2, …", "tail-latency"]),
    ("spacetime", &["st-ground"]),
    ("operations", &["op-view"]),
    ("events", &["events-search"]),
    ("code", &[r#"data-view="code""#]),
    ("story", &["keep-bookmark", r#"data-control="fork""#]),
    ("clients", &["data-verdict="]),
    ("models", &["data-model="]),
    ("metrics", &["read.p50_ms", "time-to-visible"]),
    ("charts", &["series-chart"]),
    ("hunt", &["hunt-run"]),
    ("runs", &["sweep-preset"]),
    ("setup", &[r#"data-control="seed""#]),
];

#[test]
fn every_released_panel_name_leads_to_its_content() {
    let code = page("#/example/fifth-node-ring").run(Side::A).session.link().expect("it is short");
    for (name, content) in RELEASED {
        let (_, html) = picture(page(&format!("#/lab/{code}?tab={name}")), "tabs");
        for piece in content {
            assert!(html.contains(piece), "tab={name} lacks {piece}");
        }
    }
}

#[test]
fn only_choosing_two_runs_starts_a_comparison_and_the_tab_then_returns_to_it() {
    let tab = TABS.iter().find(|tab| tab.panels.contains(&Panel::COMPARE)).expect("it has a tab");
    let mut lab = fresh();
    lab.apply(|lab| lab.toggle_tab(tab.panels));
    let (mut lab, html) = picture(lab, "tabs");
    assert!(!lab.is_comparing() && html.contains("open-compare") && html.contains("panel-compare"));
    lab.apply(|lab| lab.choose_panel(Panel::COMPARE));
    for panel in [None, Some(Panel::COMPARE)] {
        lab.apply(|lab| lab.toggle_tab(tab.panels));
        assert!(lab.is_comparing() && lab.page().panel == panel);
    }
}

#[test]
fn early_challenges_offer_only_the_tabs_that_they_need() {
    let tabs = |hash| crate::shell::tabs::offered(&page(hash)).map(|tab| tab.title).collect::<Vec<_>>();
    assert_eq!(tabs("#/challenge/shop"), ["State", "Results"]);
    assert_eq!(tabs("#/challenge/news"), ["State", "Results", "Compare", "Settings"]);
    assert_eq!(tabs("#/challenge/payments"), ["State", "Timeline", "Results", "Compare", "Settings"]);
}
