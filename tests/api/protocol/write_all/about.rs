//! The name, parameters, messages and timers of write-all replication.

use netsplit_sim::protocol::{About, Kind, Parameter, Range};
use netsplit_sim::time::Span;

use super::Flaw;

pub(super) fn about() -> About {
    About {
        id: "write-all",
        title: "Write all",
        summary: "The primary acknowledges a write once every backup has stored it.",
        paper: "Takada, Distributed systems for fun and profit, chapter 4",
        parameters: vec![
            Parameter {
                id: "resend",
                title: "Resend interval",
                symbol: None,
                summary: "How long the primary waits for a backup before it sends a write again.",
                range: Range::Time {
                    least: Span::from_ms(10),
                    most: Span::from_s(10),
                    default: Span::from_ms(100),
                },
            },
            Flaw::parameter(),
        ],
        messages: vec![
            Kind { name: "Store", summary: "The primary sends a write to a backup." },
            Kind { name: "Stored", summary: "The backup has the write on disk." },
        ],
        timers: vec![Kind {
            name: "Resend",
            summary: "Resends a write to the backups that haven't confirmed it.",
        }],
        notes: Vec::new(),
        commands: Vec::new(),
        transactions: false,
    }
}
