//! The settings in a question's text.

use netsplit_scenario::Session;
use netsplit_scenario::format::text;

use super::given::filled;

fn quorum(settings: &str) -> Session {
    let nodes = r#"nodes = [{ name = "n1" }, { name = "n2" }, { name = "n3" }]"#;
    let scenario = text::parse(&format!("protocol = {{ name = \"quorum\", {settings} }}\n{nodes}"));
    Session::new(scenario.expect("valid")).expect("valid")
}

#[test]
fn a_question_states_the_settings_that_its_runs_have() {
    let runs = [quorum("r = 1, timeout_ms = 250"), quorum("r = 3, repair = \"off\"")];
    let text = filled("R = {r} or {b.r}, W = {w}, {timeout_ms}, repair {b.repair}.", &runs);
    assert_eq!(
        text.map(|text| text.replace(char::is_whitespace, " ")),
        Ok("R = 1 or 3, W = 2, 250 ms, repair off.".to_owned())
    );
    for wrong in ["{acks}", "{b.r}"] {
        assert!(filled(wrong, &runs[..1]).is_err_and(|message| message.contains("has no parameter")));
    }
}
