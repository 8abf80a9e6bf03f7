//! The State panel of every protocol, rendered without a browser.

use std::path::Path;

use netsplit_content::terms;
use netsplit_lab::design::setup;

use super::*;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{fresh, picture, play, values};

#[test]
#[ignore = "slow"]
fn every_example_has_a_row_for_each_node_and_a_legend_that_links_to_the_glossary() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/terms");
    let glossary = terms::unpack(&terms::pack(&folder).expect("no mistakes")).expect("what was packed");
    for (number, example) in netsplit_lab::state::examples::ALL.iter().enumerate() {
        let mut lab = fresh();
        lab.apply(|lab| setup::examples::open(&mut lab.workspace, number));
        play(&mut lab, 10);
        lab.apply(|lab| lab.inspect_node(Side::A, Some(NodeId(0))));
        let (lab, html) = picture(lab, "inside");
        let names = &lab.run(Side::A).shown_names.nodes;
        assert_eq!(values(&html, "data-row").len(), names.len().min(32), "{}", example.id);
        assert!(html.contains(&format!("data-row=\"{}\" class=\"selected\"", names[0])), "{html}");
        for address in values(&html, "href") {
            let name = address.rsplit('/').next().unwrap_or_default();
            assert!(
                terms::called(&glossary, name).is_some(),
                "{}: {name} is not in the glossary",
                example.id
            );
        }
    }
}

#[test]
fn the_log_can_be_paged_back_to_its_start_and_a_viewpoint_has_only_its_own_data() {
    let mut lab = fresh();
    lab.open_example(netsplit_lab::state::examples::place_of("leader-and-followers"));
    lab.choose_speed(15);
    play(&mut lab, 50);
    let (mut lab, html) = picture(lab, "inside");
    assert!(!html.contains("Entry 1:") && values(&html, "data-replica").len() > 1, "{html}");
    lab.inspect.views[Side::A].paging.show_logs_from(Some(0));
    lab.run_mut(Side::A).viewpoint = Some(NodeId(2));
    let (_, html) = picture(lab, "inside");
    assert!(html.contains("Entry 1:") && values(&html, "data-replica") == ["n3"], "{html}");
}
