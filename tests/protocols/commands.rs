//! An operator's command is reported as done only if it took effect.

use netsplit_protocols::ALL;
use netsplit_tests::scripted::{fault, seek, session};

#[test]
fn no_command_to_a_crashed_or_paused_node_is_reported_as_done() {
    for about in ALL.iter().map(|entry| (entry.about)()) {
        for command in &about.commands {
            for (action, ending) in [("crash", "which changed nothing"), ("pause", "while it was paused")] {
                let target = if command.target { ", target = 'n2'" } else { "" };
                let step = format!("{}, command = '{}'{target}", fault(20, "command", 3), command.id);
                let mut run = session(&format!("name = '{}'", about.id), 3, &[fault(10, action, 3), step]);
                seek(&mut run, 100);
                let words = run.describe_step(1);
                assert!(words.starts_with("asked ") || words.starts_with("gave n3 the command"), "{words}");
                assert!(words.ends_with(ending), "{words}");
            }
        }
    }
}

#[test]
fn a_promotion_by_force_is_reported_exactly_when_the_node_leads() {
    let force = format!("{}, command = 'force'", fault(20, "command", 3));
    let steps = [fault(10, "pause", 3), force, fault(30, "resume", 3)];
    for (settings, leads) in [
        ("failover = 'manual'", true),
        ("failover = 'controller'", true),
        ("failover = 'automatic', epochs = 'off'", false),
    ] {
        let mut run = session(&format!("name = 'primary-backup', {settings}"), 3, &steps);
        seek(&mut run, 35);
        assert_eq!(run.cluster().view(netsplit_sim::ids::NodeId(2)).leads, leads, "{settings}");
        assert_eq!(run.describe_step(1) == "made n3 primary by force", leads, "{settings}");
    }
}
