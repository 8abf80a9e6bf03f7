//! The Follow menu, which narrows the diagram down to one operation or one election.

use netsplit_checkers::Verdict;
use netsplit_diagram::follow::{Election, election_window, elections, operation_window};
use netsplit_diagram::view::Follow;
use netsplit_sim::history::Operation;
use netsplit_sim::ids::{ClientId, Key, OpId};

use super::SpaceTime;
use crate::describe;
use crate::inspect::views::texts;
use crate::inspect::views::time_window::WindowIntent;
use crate::state::run::Run;
use crate::units::playhead;

/// The menu lists this many of the latest operations, and as many elections.
const LISTED: usize = 12;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Followed {
    /// A client's operation after this many others of its own. Its number in the run may change with an edit.
    Operation(ClientId, usize),
    /// By its index.
    Election(usize),
    /// The operations that show a guarantee to be violated.
    Witness,
}

impl Followed {
    /// Its value in the menu.
    pub fn id(self) -> String {
        match self {
            Self::Operation(client, earlier) => format!("operation-{}-{}", client.0 + 1, earlier + 1),
            Self::Election(index) => format!("election-{}", index + 1),
            Self::Witness => "witness".to_owned(),
        }
    }

    pub fn of(run: &Run, operation: &Operation) -> Self {
        let earlier = run.session.cluster().history().operations.iter().take(operation.id.index());
        Self::Operation(operation.client, earlier.filter(|other| other.client == operation.client).count())
    }

    /// `None` while the playhead is before it.
    pub(super) fn find(self, run: &Run) -> Option<Follow> {
        match self {
            Self::Operation(client, earlier) => {
                let mut own =
                    run.session.cluster().history().operations.iter().filter(|one| one.client == client);
                own.nth(earlier).map(|operation| Follow::Operation(operation.id))
            }
            Self::Election(_) => Some(Follow::Election),
            Self::Witness => None,
        }
    }
}

/// The key of the followed operation.
pub(super) fn key(run: &Run, follow: Option<Follow>) -> Option<Key> {
    let Follow::Operation(op) = follow? else { return None };
    Some(operation(run, op)?.call.key())
}

fn result(run: &Run, election: &Election) -> String {
    election.won.map_or(texts::NO_WINNER.to_owned(), |(_, node)| texts::wins(run.shown_names.node(node)))
}

fn operation(run: &Run, op: OpId) -> Option<&Operation> {
    run.session.cluster().history().operations.get(op.index())
}

/// The first violated guarantee that operations bear witness to: its title, and those operations.
pub(crate) fn witness(run: &mut Run) -> Option<(&'static str, Vec<OpId>)> {
    run.session.check_results().iter().find_map(|(checker, verdict)| match verdict {
        Verdict::Broken(witness) if !witness.operations.is_empty() => {
            Some((netsplit_checkers::title(checker)?, witness.operations.clone()))
        }
        _ => None,
    })
}

impl SpaceTime {
    pub fn followed(&self) -> Option<Followed> {
        self.followed
    }

    /// The entries of the menu: the violation, the latest elections, and the operations up to the end of the window.
    pub fn follow_menu(&self, run: &Run, violated: Option<&str>) -> Vec<(Followed, String)> {
        if run.viewpoint.is_some() {
            return Vec::new();
        }
        let mut menu: Vec<_> =
            violated.map(|title| (Followed::Witness, texts::violation_of(title))).into_iter().collect();
        let elections = elections(&run.session);
        let is_listed = |index: usize| {
            index + LISTED >= elections.len() || self.followed == Some(Followed::Election(index))
        };
        for (index, election) in elections.iter().enumerate().filter(|(index, _)| is_listed(*index)) {
            menu.push((
                Followed::Election(index),
                texts::election_at(playhead(election.began), result(run, election)),
            ));
        }
        let history = run.session.cluster().history();
        let begun =
            &history.operations[..history.operations.partition_point(|one| one.invoked <= self.window.to())];
        let is_whole = |one: &&Operation| {
            one.query
                .and_then(|query| history.queries.get(query.0 as usize))
                .is_none_or(|query| query.first == one.id)
        };
        let mut listed: Vec<&Operation> = begun.iter().rev().filter(is_whole).take(LISTED).collect();
        let followed = match self.view.follow {
            Follow::Operation(op) => operation(run, op),
            _ => None,
        };
        for chosen in [followed, run.selected_operation()].into_iter().flatten() {
            if listed.iter().all(|one| one.id != chosen.id) {
                listed.push(chosen);
            }
        }
        let text = |one: &Operation| {
            texts::operation_at(playhead(one.invoked), describe::outcome(one, history, &run.shown_names))
        };
        menu.extend(listed.into_iter().rev().map(|one| (Followed::of(run, one), text(one))));
        menu
    }

    /// A slide's title for the followed operation or election.
    pub(crate) fn followed_title(&self, run: &Run) -> Option<String> {
        let protocol = run.session.about().title;
        match (self.followed?, self.shown()?) {
            (Followed::Election(index), _) => {
                let result = result(run, elections(&run.session).get(index)?);
                Some(texts::election_in(protocol, result))
            }
            (Followed::Operation(client, _), (recording, view)) => Some(texts::operation_in(
                protocol,
                run.names.client(client),
                &view.operations(recording).next()?.text,
            )),
            (Followed::Witness, _) => None,
        }
    }

    /// Fits the time axis to an entry of the menu. `None` shows everything again, up to the playhead.
    pub fn follow(&mut self, run: &mut Run, followed: Option<Followed>) {
        let window = followed.and_then(|followed| match (followed, followed.find(run)) {
            (_, Some(Follow::Operation(op))) => operation_window(&run.session, op),
            (Followed::Election(index), _) => {
                elections(&run.session).get(index).map(|election| election_window(&run.session, *election))
            }
            (Followed::Witness, _) => {
                let (_, operations) = witness(run)?;
                let operations = || operations.iter().filter_map(|op| operation(run, *op));
                let from = operations().map(|one| one.invoked).min()?;
                let to = operations().map(|one| one.returned.unwrap_or(run.session.now())).max()?;
                let margin = netsplit_sim::time::Span(to.since(from).0 / 8);
                Some((from - margin, to + margin))
            }
            (Followed::Operation(..), _) => None,
        });
        self.followed = followed.filter(|_| window.is_some());
        match window {
            Some((from, to)) => self.window.show(from, to),
            None if !self.window.follow => self.change_window(run, WindowIntent::ToggledFollow),
            None => {}
        }
    }
}
