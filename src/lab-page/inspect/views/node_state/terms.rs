//! The lab's notation, and the terms from the profile of the run's protocol.

use crate::inspect::views::texts;
use crate::state::widgets::prelude::*;
use crate::state::widgets::terms::linked;

pub(super) fn list(lab: &Lab) -> Html {
    let known = texts::WORDS.iter().chain(lab.shown_run().session.profile().glossary);
    html! {
        <details class="contract">
            <summary data-control="notation">{ texts::NOTATION }</summary>
            <dl>{ for known.map(|(word, meaning)| html! { <div><dt>{ linked(word) }</dt><dd>{ *meaning }</dd></div> }) }</dl>
            <p>{ linked(texts::IN_THE_GLOSSARY) }</p>
        </details>
    }
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use netsplit_content::terms;

    use super::*;

    #[test]
    #[ignore = "slow"]
    fn every_linked_term_is_in_the_glossary() {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../static/terms");
        let index = terms::unpack(&terms::pack(&folder).expect("no mistakes")).expect("what was packed");
        let verdicts = netsplit_checkers::ALL
            .iter()
            .chain(netsplit_checkers::milestones::CHECKERS)
            .map(|checker| terms::address(checker.name));
        let protocols =
            netsplit_protocols::ALL.iter().filter_map(|entry| entry.profile().term).map(terms::address);
        let words = (texts::WORDS.iter())
            .chain(netsplit_protocols::ALL.iter().flat_map(|entry| entry.profile().glossary))
            .flat_map(|(word, _)| terms::linked(word))
            .chain(terms::linked(texts::IN_THE_GLOSSARY))
            .filter_map(|(_, address)| address);
        for address in verdicts.chain(protocols).chain(words) {
            let name = address.rsplit('/').next().unwrap_or_default();
            assert!(terms::called(&index, name).is_some(), "{name} is not in the index");
        }
    }
}
