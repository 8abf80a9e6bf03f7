//! `netsplit mark`: the answers of a class, judged, as a table for the gradebook.

use netsplit_experiments::assignment::Assignment;
use netsplit_experiments::assignment::marks::{Marker, csv};
use netsplit_experiments::assignment::token::Token;

use crate::convert::ReadFile;
use crate::reply::Reply;

pub(crate) fn mark(task: &str, files: &[String], read: ReadFile<'_>) -> Result<Reply, String> {
    let link = if task.contains("#/task/") { None } else { read(task)? };
    let marker = Assignment::read(link.as_deref().unwrap_or(task)).and_then(Marker::new);
    let (mut marker, mut marks) = (marker.map_err(|why| format!("the task: {why}\n"))?, Vec::new());
    for file in files {
        let text = read(file)?.ok_or_else(|| format!("{file}: there is no such file\n"))?;
        let answers = Token::all_in(&text).map_err(|why| format!("{file}: {why}\n"))?;
        marks.extend(answers.iter().map(|token| marker.mark(token)));
    }
    Ok(Reply::good(csv(&marks)))
}
