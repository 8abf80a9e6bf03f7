//! The protocol's contract: its consistency model, its durability, the nodes that it needs, and the faults that it tolerates.

mod texts;

use netsplit_scenario::describe::consistency;
use netsplit_sim::protocol::{Consistency, Contract, Needs, Survives, Tolerance};

use crate::state::widgets::prelude::*;
use crate::state::widgets::terms::linked;

pub(super) fn contract(lab: &Lab) -> Html {
    // A script has no contract, only its author's goal.
    if lab.shown_run().is_scripted() {
        return html! { <p class="contract">{ texts::GOAL_IS_NO_GUARANTEE }</p> };
    }
    let session = &lab.shown_run().session;
    let (contract, nodes, has_shards) =
        (session.contract(), session.voter_count(), session.layout().is_some());
    let needs = if has_shards { needs_of_shard } else { needs };
    html! {
        <section class="contract" aria-label={texts::CONTRACT}>
            <h3>{ texts::CONTRACT }</h3>
            if has_shards {
                <p class="small">{ texts::CONTRACT_PER_SHARD }</p>
            }
            <dl>
                <div><dt>{ texts::CONSISTENCY }</dt><dd data-contract="consistency"><b>{ consistency(&contract) }</b>{ ". " }{ linked(meaning(contract.consistency)) }</dd></div>
                <div><dt>{ texts::DURABILITY }</dt><dd data-contract="durability">{ contract.durability() }</dd></div>
                <div><dt>{ texts::NODES_PER_READ }</dt><dd data-contract="reads">{ needs(contract.reads, nodes) }</dd></div>
                <div><dt>{ texts::NODES_PER_WRITE }</dt><dd data-contract="writes">{ needs(contract.writes, nodes) }</dd></div>
            </dl>
            <details>
                <summary>{ survived(&contract, nodes) }</summary>
                <table class="promises faults">
                    <thead><tr><th scope="col">{ texts::FAULT }</th><th scope="col">{ texts::STAYS_CORRECT }</th>
                        <th scope="col">{ texts::KEEPS_SERVING }</th></tr></thead>
                    <tbody>{ for contract.tolerances.iter().map(|one| fault(one, contract.serves(one.fault, nodes))) }</tbody>
                </table>
            </details>
        </section>
    }
}

fn survived(contract: &Contract, nodes: u16) -> String {
    let count = |much: &dyn Fn(&Tolerance) -> Survives| {
        contract.tolerances.iter().filter(|fault| much(fault) != Survives::None).count()
    };
    let (correct, serves) = (count(&|fault| fault.survives), count(&|one| contract.serves(one.fault, nodes)));
    texts::survived(correct, contract.tolerances.len(), serves)
}

fn fault(fault: &Tolerance, serves: Survives) -> Html {
    html! {
        <tr data-fault-row={fault.fault.id()}>
            <th scope="row">{ fault.fault.title() }<p>{ fault.then }</p></th>
            { for [fault.survives, serves].map(much) }
        </tr>
    }
}

fn much(much: Survives) -> Html {
    let (state, words) = match much {
        Survives::Any => ("any", texts::YES.to_owned()),
        Survives::None => ("none", texts::NO.to_owned()),
        Survives::Nodes(1) => ("some", texts::UP_TO_ONE_NODE.to_owned()),
        Survives::Nodes(few) => ("some", texts::up_to_nodes(few)),
        Survives::Within(error) => ("some", texts::up_to(error.as_ms())),
    };
    html! { <td class={state}>{ words }</td> }
}

fn needs(needs: Needs, nodes: u16) -> String {
    match needs {
        Needs::Any(0 | 1) => texts::ANY_ONE_NODE.to_owned(),
        Needs::Any(all) if all >= nodes => texts::all_nodes(nodes),
        Needs::Any(some) => texts::any_nodes(some, nodes),
        Needs::Roles(roles) => roles.to_owned(),
        Needs::Primary(0) => texts::PRIMARY_ALONE.to_owned(),
        Needs::Primary(others) if others + 1 >= nodes => texts::all_nodes(nodes),
        Needs::Primary(others) => texts::primary_and(others),
    }
}

fn needs_of_shard(needs: Needs, replicas: u16) -> String {
    match needs {
        Needs::Roles(roles) => roles.to_owned(),
        _ if replicas == 1 => texts::NODE_OF_KEY.to_owned(),
        Needs::Any(all) if all >= replicas => texts::all_replicas(replicas),
        Needs::Any(some) => texts::any_replicas(some.max(1), replicas),
        Needs::Primary(0) => texts::SHARD_PRIMARY_ALONE.to_owned(),
        Needs::Primary(others) if others + 1 >= replicas => texts::all_replicas(replicas),
        Needs::Primary(others) => texts::shard_primary_and(others),
    }
}

fn meaning(model: Consistency) -> &'static str {
    match model {
        Consistency::Linearizable => texts::LINEARIZABLE,
        Consistency::Sequential => texts::SEQUENTIAL,
        Consistency::Causal => texts::CAUSAL,
        Consistency::Eventual => texts::EVENTUAL,
        Consistency::None => texts::NO_CONSISTENCY,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::tests::{open_text, picture};

    #[test]
    fn needs_are_said_in_words() {
        assert_eq!(needs(Needs::Any(3), 5), "any 3 of 5 nodes");
        assert_eq!(needs(Needs::Any(3), 3), "all 3 nodes");
        assert_eq!(needs(Needs::Any(1), 3), "any one node");
        assert_eq!(needs(Needs::Primary(0), 3), "only the primary");
        assert_eq!(needs(Needs::Primary(1), 3), "the primary and 1 more");
        assert_eq!(needs(Needs::Primary(2), 3), "all 3 nodes");
    }

    #[test]
    fn a_sharded_cluster_has_the_contract_of_one_shard() {
        let panel = |partitioning: &str| {
            let nodes = r#"nodes = [{ name = "a" }, { name = "b" }, { name = "c" }, { name = "d" }]"#;
            let protocol = r#"protocol = { name = "primary-backup" }"#;
            let mut lab = open_text(&format!("keys = 8\n{protocol}\n{nodes}\n{partitioning}"));
            lab.workspace.page.open_panel(Panel::RESULTS, &mut lab.workspace.out);
            picture(lab, Panel::RESULTS.0).1
        };
        let unreplicated = panel(r#"partitioning = { scheme = "modulo", replicas = 1 }"#);
        for text in ["on only one disk", "the node that stores the key", texts::CONTRACT_PER_SHARD] {
            assert!(unreplicated.contains(text), "{text}");
        }
        assert!(!unreplicated.contains("disk of every"));
        let replicated = panel(r#"partitioning = { scheme = "modulo", replicas = 2 }"#);
        assert!(replicated.contains("only the shard’s primary"));
        assert!(!panel("").contains(texts::CONTRACT_PER_SHARD));
        assert_eq!(needs_of_shard(Needs::Any(2), 3), "any 2 of the shard’s 3 replicas");
        assert_eq!(needs_of_shard(Needs::Primary(2), 3), "all 3 replicas of the shard");
    }

    #[test]
    fn every_contract_has_a_row_for_every_fault() {
        for entry in netsplit_protocols::ALL {
            let about = (entry.about)();
            let parameters: Vec<u64> =
                about.parameters.iter().map(|parameter| parameter.range.default_value(5)).collect();
            let contract = (entry.contract)(&parameters.into(), 5);
            assert_eq!(contract.tolerances.len(), netsplit_sim::protocol::Fault::ALL.len());
            assert!(about.summary.ends_with('.') && !about.paper.is_empty());
        }
    }
}
