//! The card that shares a run: its link with a QR code, and a frame for other pages.

pub(crate) mod captioned;
pub mod embed;
pub(crate) mod files;
mod handout;
pub mod qr_code;

use netsplit_scenario::Session;
use netsplit_scenario::model::Locks;

use crate::page::route::Route;
use crate::texts;
use crate::units;

use embed::Embed;
use qr_code::Code;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    pub address: String,
    pub said: &'static str,
    /// What it opens, or why there is none, in one sentence.
    pub opens: String,
    pub code: Result<Code, String>,
    pub showing: bool,
    /// The payload of the link, if it is that of one run.
    pub run: Option<String>,
    pub embed: Embed,
    pub locks: Locks,
}

impl Card {
    /// The card for a route, if it has a link. The session is at the same instant.
    pub fn new(base: &str, route: Result<Route, String>, session: &Session, locks: Locks) -> Self {
        let mut card = Self {
            address: String::new(),
            said: texts::SHARES_THIS_RUN,
            opens: String::new(),
            code: Err(String::new()),
            showing: false,
            run: None,
            embed: Embed::default(),
            locks,
        };
        let route = match route {
            Ok(route) => route,
            Err(problem) => {
                // Files and pictures still work.
                card.said = texts::TOO_LONG_FOR_A_LINK;
                card.opens = texts::no_link(&problem);
                card.code = Err(card.opens.clone());
                return card;
            }
        };
        card.address = format!("{base}{}", route.print());
        card.code = qr_code::code(&card.address);
        let (at, scenario) = (units::playhead(session.now()), session.scenario());
        let what = if let Route::Run(payload) = route {
            card.run = Some(payload);
            let changes = match scenario.script.len() as u64 {
                0 => String::new(),
                count => texts::with_changes(units::count(count, texts::CHANGE)),
            };
            texts::shares_run(&at, &changes)
        } else {
            texts::shares_comparison(&at)
        };
        let length = units::grouped(card.address.chars().count() as f64);
        card.opens = texts::link_opens(&what, &length);
        card
    }
}

/// A warning, if an address leads to the computer that opens it.
pub fn only_here(address: &str) -> Option<&'static str> {
    let host = address.split_once("://")?.1;
    let is_own = |own: &&str| host.strip_prefix(own).is_some_and(|rest| rest.starts_with([':', '/']));
    (address.starts_with("file:") || ["localhost", "127.0.0.1", "[::1]"].iter().any(is_own))
        .then_some(texts::ONLY_HERE)
}

pub fn hex(hash: u64) -> String {
    format!("{hash:016x}")
}
