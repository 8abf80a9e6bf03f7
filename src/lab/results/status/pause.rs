//! Says how long writes paused in an incident, and whether any acknowledged write was lost.

use netsplit_checkers::Verdict;
use netsplit_sim::ids::{ClientId, EventId, Key};
use netsplit_sim::observe::basis::Basis;
use netsplit_sim::protocol::Promise;
use netsplit_sim::time::Span;

use super::{Status, Tone, texts};
use crate::design::setup::headline::listed;
use crate::state::run::Run;
use crate::state::run::account::Consequence;
use crate::state::run::account::pauses::{Pause, Scope};
use crate::state::run::causes::Subject;
use crate::state::run::causes::unserved::is_unserved;
use crate::units;

/// More shards than this are counted instead of named.
const NAMED: usize = 3;

/// In tenths of a second, unless that is too coarse.
pub(crate) fn duration(span: Span) -> String {
    if span < Span::from_ms(95) {
        units::span(span)
    } else {
        texts::seconds(format!("{:.1}", span.as_ms() / 1_000.0))
    }
}

/// The shards of some keys, such as `shard A`, `shards A and I` or `5 shards`. `None` if there are none.
pub(crate) fn shard_names(run: &Run, keys: &mut dyn Iterator<Item = Key>) -> Option<String> {
    let shards = run.shards()?;
    let places: Vec<usize> = keys.filter_map(|key| shards.map.owner_index(key)).collect();
    let included = shards.shards.into_iter().filter(|shard| places.contains(&shard.place));
    let labels: Vec<String> = included.map(|shard| shard.label).collect();
    match labels.len() {
        0 => None,
        1 => Some(texts::one_shard(&labels[0])),
        2..=NAMED => Some(texts::several_shards(listed(&labels))),
        count => Some(units::count(count as u64, texts::SHARD)),
    }
}

/// `None` unless a pause is the worst consequence at present.
pub(super) fn status(run: &mut Run) -> Option<Status> {
    let pauses = (run.account.present() == Consequence::Pause).then_some(&run.account.pauses)?;
    let is_of_client = |pause: &&Pause| matches!(pause.scope, Scope::Client(_));
    let general = pauses.iter().filter(|pause| !is_of_client(pause)).map(|pause| pause.length).max();
    let slowest = pauses.iter().filter(is_of_client).max_by_key(|pause| pause.length).and_then(|pause| {
        match pause.scope {
            Scope::Client(client) if general.is_none_or(|length| pause.length >= length * 2) => {
                Some((run.names.client(client), duration(pause.length)))
            }
            _ => None,
        }
    });
    let has_paused = |client: &ClientId| pauses.iter().any(|pause| pause.scope == Scope::Client(*client));
    let clients = run.frame.clients.iter().map(|client| client.id).filter(has_paused);
    let clients: Vec<String> = clients.map(|client| run.names.client(client).to_owned()).collect();
    let shards = shard_names(run, &mut pauses.iter().filter_map(Pause::shard));
    let is_several = pauses.iter().filter(|pause| !is_of_client(pause)).count() > 1;
    let time = general.map(duration).map(|time| if is_several { texts::up_to(time) } else { time });
    let text = match (time, slowest, shards) {
        (Some(time), _, Some(shards)) => texts::shards_paused(shards, time),
        (Some(time), Some((client, longer)), _) => texts::paused_longer_for(time, client, longer),
        (Some(time), None, _) => texts::paused(time),
        (None, Some((_, time)), _) if clients.len() > 2 => {
            texts::clients_paused(units::count(clients.len() as u64, texts::CLIENT), time)
        }
        (None, Some((_, time)), _) if clients.len() > 1 => texts::clients_paused(listed(&clients), time),
        (None, slowest, _) => slowest.map(|(client, time)| texts::client_paused(client, time))?,
    };
    let mut requests = run.operations_from(run.incident().start()?).iter();
    // Later requests may only have waited for the backlog.
    let why = requests.find(|one| is_unserved(one, run.session.now())).map(|one| Subject::Unserved(one.id));
    // A phone has no room for it after several names.
    let no_loss = match no_loss(run) {
        words if general.is_none() && clients.len() > 1 && !words.is_empty() => format!("⟦{words}⟧"),
        words => words.to_owned(),
    };
    let luck = (!no_loss.is_empty()).then(|| rescued(run)).flatten().unwrap_or_default();
    Some(Status::new(Tone::Failed, text + &no_loss).and(&luck).about(why))
}

/// A sentence about the writes that a crash of this incident left on no disk. Without it, the design would seem to be safe.
fn rescued(run: &Run) -> Option<String> {
    let start = EventId(run.first_event_from(run.incident().start()?) as u32);
    let is_it = |(_, basis): &&(EventId, Basis)| match *basis {
        // A write that a newer one has replaced needed no luck.
        Basis::Rescued { write, crash } if crash >= start => run.operation(write).is_some_and(|write| {
            run.applied(write, run.session.now()).any(|(at, _)| at > run.time_of(crash))
        }),
        _ => false,
    };
    match run.session.cluster().bases_from(start).iter().filter(is_it).count() {
        0 => None,
        1 => Some(texts::ONE_WAS_RESCUED.to_owned()),
        count => Some(texts::were_rescued(count)),
    }
}

/// A further sentence, if the check confirms it.
fn no_loss(run: &mut Run) -> &'static str {
    let holds = |(name, verdict): &(&str, Verdict)| {
        *name == Promise::NoLostWrites.checker() && *verdict == Verdict::Holds
    };
    let overwritten = run.lost_writes().overwritten.iter().map(|one| one.event).max();
    let is_whole = overwritten.is_none_or(|event| Some(run.time_of(event)) < run.incident().start())
        && run.account.worst() == Consequence::Pause
        && run.account.damage.lost_earlier.is_empty();
    // A script's lost write is found only if a client notices it.
    if is_whole && !run.is_scripted() && run.session.check_results().iter().any(holds) {
        texts::NOTHING_LOST
    } else {
        ""
    }
}
