//! `netsplit partitioners`: what every way to split data says of itself.
//!
//! As JSON: `parameters`, those that all of them have, and `schemes`, a list of `id`, `title`, `summary`, `paper`, `ordered`
//! (whether keys keep their order, so that it has split points) and `parameters`, its own. Parameters are as those of
//! protocols.

use netsplit_protocols::partitioning::{ALL, About};
use netsplit_sim::layout::ShardSettings;
use netsplit_sim::protocol::Settings as _;
use serde_json::{Value, json};

use crate::commands::protocols::{parameter_json, parameter_rows, section};
use crate::json;
use crate::reply::{Reply, wrapped};

const HEAD: &str = "parameter values default description";

pub(crate) fn describe(as_json: bool) -> Reply {
    let abouts = ALL.iter().map(|entry| (entry.about)());
    if as_json {
        let schemes: Vec<Value> = abouts.map(|about| json_of(&about)).collect();
        let common: Vec<Value> = ShardSettings::parameters().iter().map(parameter_json).collect();
        return Reply::good(json::print(json!({ "parameters": common, "schemes": schemes })));
    }
    let mut out = "Every scheme has these parameters.\n".to_owned();
    section(&mut out, HEAD, parameter_rows(&ShardSettings::parameters()));
    for about in abouts {
        out.push_str(&format!("\n{}: {}\n", about.id, about.title));
        out.push_str(&(wrapped(about.summary, 2) + &wrapped(about.paper, 2)));
        section(&mut out, HEAD, parameter_rows(&about.parameters));
    }
    Reply::good(out)
}

fn json_of(about: &About) -> Value {
    json!({
        "id": about.id,
        "title": about.title,
        "summary": about.summary,
        "paper": about.paper,
        "ordered": about.ordered,
        "parameters": about.parameters.iter().map(parameter_json).collect::<Vec<_>>(),
    })
}

#[cfg(test)]
mod tests {
    use netsplit_sim::layout::ShardSettings;
    use netsplit_sim::protocol::Settings as _;
    use serde_json::Value;

    use crate::tests::{json, netsplit};

    #[test]
    fn partitioners_describe_themselves() {
        let report = json(&netsplit(&["partitioners", "--json"]));
        let schemes = report["schemes"].as_array().expect("a list");
        let ids: Vec<_> = schemes.iter().filter_map(|scheme| scheme["id"].as_str()).collect();
        let order =
            ["none", "range", "round-robin", "modulo", "ring", "rendezvous", "jump", "bounded", "directory"];
        assert_eq!(ids, order);
        assert!(schemes.iter().all(|scheme| scheme["paper"].as_str().is_some_and(|paper| !paper.is_empty())));
        let ordered = |scheme: &&Value| scheme["ordered"].as_bool().expect("told");
        assert_eq!(schemes.iter().filter(ordered).count(), 2);
        let virtual_nodes = &schemes[4]["parameters"][0];
        assert_eq!((&virtual_nodes["id"], &virtual_nodes["default"]), (&"virtual_nodes".into(), &8.into()));
        let common = report["parameters"].as_array().expect("a list");
        assert_eq!(common.len(), ShardSettings::parameters().len());
        assert!(common.iter().any(|parameter| parameter["name"] == "pause_ms"));
        let text = netsplit(&["partitioners"]).out;
        assert_eq!(text.matches("\n  replicas ").count(), 1, "what all have is told once");
        assert_eq!(text.matches("\n  virtual_nodes ").count(), 2);
        for id in order {
            assert!(text.contains(&format!("\n{id}: ")), "{id}");
        }
        assert_eq!(netsplit(&["partitioners", "ring"]).code, 64);
    }
}
