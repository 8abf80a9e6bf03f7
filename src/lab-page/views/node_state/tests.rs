//! The Node state panel of every protocol, rendered without a browser.

use std::path::Path;

use netsplit_lab::setup;
use netsplit_scenes::terms;

use super::*;
use crate::shell::tests::driver::Driver;
use crate::shell::tests::{fresh, picture, play, values};

#[test]
#[ignore = "slow"]
fn every_example_has_a_row_for_each_node_and_a_legend_that_links_to_the_glossary() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/terms");
    let glossary = terms::unpack(&terms::pack(&folder).expect("no mistakes")).expect("what was packed");
    for (number, example) in netsplit_lab::examples::ALL.iter().enumerate() {
        let mut lab = fresh();
        lab.apply(|lab| setup::examples::open(&mut lab.workspace, number));
        play(&mut lab, 10);
        lab.apply(|lab| lab.inspect_node(Side::A, Some(NodeId(0))));
        let (lab, html) = picture(lab, "inside");
        let names = &lab.run(Side::A).names.nodes;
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
