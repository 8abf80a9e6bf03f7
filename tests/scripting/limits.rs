//! An error or an exceeded limit ends the run with a clear message, and leaves the engine usable.

use netsplit_sim::action::Action;
use netsplit_sim::cluster::Progress;
use netsplit_sim::ids::NodeId;

use super::*;

const READ: &str = r#"{ at = "10ms", action = "read", client = "Ada" }"#;

#[test]
#[ignore = "slow"]
fn each_error_has_its_message_and_its_line() {
    let cases = [
        ("\nlet x = ;", "SyntaxError", Some(2)),
        ("node.serve('read', () => {\n  missing();\n});", "missing is not defined", Some(2)),
        ("node.serve('read', () => {\n  for (;;) {}\n});", "computed for too long", Some(2)),
        ("const f = () => f() + 1;\nf();", "nested too deeply", Some(1)),
        ("const all = [];\nnode.every(1, () => all.push(new Uint8Array(100_000)));", "memory", Some(2)),
        (
            "node.on('a', (m) => { node.send(m.from, 'a'); node.send(m.from, 'a'); });\nnode.send(node.others, 'a');",
            "messages and timers",
            None,
        ),
        ("const f = () => { node.after(1, f); node.after(1, f); };\nf();", "messages and timers", None),
        ("node.every(1, () => { for (let i = 0; i < 20_000; i++); });", "turn after turn", None),
        ("node.serve('read', (request) => request.reply(1));", "no client wrote", None),
        ("if (node.id === 'n1') node.on('a', () => {});", "the same kinds", None),
    ];
    for (source, message, line) in cases {
        let session = played(scenario(source, SILENT, READ), 60_000);
        let error = session.cluster().error().unwrap_or_else(|| panic!("{source}"));
        assert!(error.message.contains(message), "{source}: {error:?}");
        assert_eq!(error.line, line, "{source}");
        assert!(session.now() < at(1_000), "{source}");
    }
    assert_eq!(netsplit_scripting::take_engine_problem(), None);
}

#[test]
#[ignore = "needs Node"]
fn a_failed_run_stops_but_can_be_rewound() {
    let mut session =
        Session::new(scenario("node.serve('read', () => null.key);", SILENT, READ)).unwrap().with_thinning();
    assert_eq!(session.advance(at(500), u64::MAX), Progress::TraceFull);
    assert!(session.now() < at(11));
    assert!(
        session.edit().act(Action::Crash(NodeId(0))).unwrap_err().message.contains("error in the script")
    );
    session.seek(at(5), u64::MAX);
    assert!(session.cluster().error().is_none());
    session.edit().act(Action::Crash(NodeId(0))).unwrap();
    assert_eq!(session.advance(at(500), u64::MAX), Progress::Reached);
}

#[test]
#[ignore = "needs Node"]
fn a_script_s_text_has_no_control_characters() {
    let source = r#"node.label("\x1b[2Ja\u202eb"); node.serve("read", () => { throw new Error("\x1b]0;title\x07\nnext"); });"#;
    let session = played(scenario(source, SILENT, READ), 100);
    assert_eq!(session.inspect(NodeId(0)).fields[0].1, " [2Ja b");
    assert_eq!(session.cluster().error().unwrap().message, "Error:  ]0;title  next");
}

#[test]
#[ignore = "slow"]
fn a_store_may_have_any_key_and_any_number() {
    let source = r#"node.serve("add", (request) => {
        for (const key of ["k0", "k01", "k+1", "k1", "k1000", "k4294967295", "", "other"]) {
          for (const value of [0, -1, 7_000_001, 2 ** 53 - 1, null, 5]) node.store.set(key, { value });
        }
        request.reply();
      });
      node.store.set("k1", { value: 7_000_001 });"#;
    let mut session = played(
        scenario(source, SILENT, r#"{ at = "1ms", action = "add", client = "Ada", amount = 5 }"#),
        2_000,
    );
    assert!(session.cluster().error().is_none());
    assert_eq!(
        session.cluster().view(NodeId(0)).keys.iter().map(|held| held.key.0).collect::<Vec<_>>(),
        [0, 999]
    );
    assert!(!session.check_results().is_empty() && !session.metrics().list().is_empty());
}
