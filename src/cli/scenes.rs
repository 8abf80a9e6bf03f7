//! `netsplit scenes` and `netsplit lessons`: a folder of scenes, packed for a page.

use std::path::Path;

use netsplit_scenes::read;
use netsplit_scenes::scene::Stage;

use crate::convert::packed;
use crate::reply::Reply;

/// Warnings go to the standard error, and the command still succeeds.
pub(crate) fn pack(folder: &Path, stage: Stage) -> Result<Reply, String> {
    let reply = packed(read::pack(folder, stage))?;
    let warnings = read::warnings(folder).unwrap_or_else(|problems| problems);
    Ok(Reply { error: warnings.iter().map(|warning| format!("warning: {warning}\n")).collect(), ..reply })
}
