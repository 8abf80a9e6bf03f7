//! `netsplit export`: plays a scenario and writes what its clients saw in the words of other people's tools.

use netsplit_checkers::Observations;
use netsplit_checkers::formats::{self, Format};
use netsplit_experiments::files;
use netsplit_scenario::Session;
use netsplit_scenario::metrics::Series;
use netsplit_scenario::problem::one_of;
use netsplit_sim::ids::Key;
use netsplit_sim::time::Time;

use crate::arguments::{CSV, ExportOptions, SHIVIZ};
use crate::convert::{ReadFile, open};
use crate::reply::{Reply, did_you_mean, sentences};

pub(crate) fn export(options: &ExportOptions, read: ReadFile<'_>) -> Result<Reply, String> {
    let source = &options.source;
    let shared = open(source, read)?;
    let session = Session::new(shared.scenario).map_err(|problems| sentences(source, &problems))?;
    let mut session = files::session_for(&options.format, session);
    session.seek(options.until.unwrap_or(shared.until), u64::MAX);
    let format = match options.format.as_str() {
        other @ (CSV | SHIVIZ) if options.key.is_some() => {
            return Err(format!("--key is only for histories, and {other} is none\n"));
        }
        CSV => {
            return Ok(Reply::good(session.metrics().csv(Series::Operations, Time::ZERO, Time::MAX)));
        }
        SHIVIZ => {
            let log = files::write(&mut session, SHIVIZ)?;
            let error = log.left_out.lines().map(|note| format!("{source}: {note}\n")).collect();
            return Ok(Reply { error, ..Reply::good(log.text) });
        }
        history => Format::find(history).expect("the arguments take no other"),
    };
    let observations = Observations::from_history(session.cluster().history());
    let key = options.key.as_deref().map(|name| key(&observations, name)).transpose()?;
    let fitted = formats::fit(format, &observations, key);
    let text = formats::write(format, &fitted.observations)
        .map_err(|unsayable| format!("{source}: can't be written as {}: {unsayable}\n", format.title()))?;
    let notes = fitted.notes.iter().map(|note| format!("{source}: {note}\n")).collect();
    Ok(Reply { error: notes, ..Reply::good(text) })
}

fn key(observations: &Observations, name: &str) -> Result<Key, String> {
    let mut keys: Vec<Key> = observations.operations.iter().map(|operation| operation.key).collect();
    keys.sort_unstable();
    keys.dedup();
    let names: Vec<_> = keys.iter().map(|&key| observations.key_name(key)).collect();
    let found = names.iter().position(|other| *other == name).map(|index| keys[index]);
    let names: Vec<&str> = names.iter().map(|name| &**name).collect();
    let near = did_you_mean(name, names.iter().copied());
    found.ok_or_else(|| {
        format!("there are no operations on a key {name:?}; the keys are {}{near}\n", one_of(names))
    })
}
