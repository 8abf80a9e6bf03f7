//! Reads the submissions that the lecturer has chosen or dropped.

use std::ops::Range;

use js_sys::futures::spawn_local;
use js_sys::{Reflect, Uint8Array};
use netsplit_gradebook::files::{self, Slice, is_clutter};
use web_sys::{Blob, File, HtmlInputElement};

use super::texts;
use crate::state::widgets::files::{all_of, decode};
use crate::state::widgets::prelude::*;

pub(super) fn chooser(name: &'static str, words: &'static str, is_folder: bool, handle: &Handle) -> Html {
    let onchange = handle.listen(|handle, event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        read(handle, all_of(field.files()));
        // Otherwise choosing the same file again would fire no event.
        field.set_value("");
    });
    html! {
        <label class="file"><input type="file" multiple=true webkitdirectory={is_folder} data-control={name} {onchange} /><span>{ words }</span></label>
    }
}

/// Adds all the files in one step, so that the class is graded once.
pub(crate) fn read(handle: &Handle, files: Vec<File>) {
    let handle = handle.to(To::A);
    spawn_local(async move {
        let mut all = Vec::new();
        for file in files {
            let path =
                Reflect::get(&file, &"webkitRelativePath".into()).ok().and_then(|path| path.as_string());
            let name = path.filter(|path| !path.is_empty()).unwrap_or_else(|| file.name());
            if !is_clutter(&name) {
                let source = async |range| slice(&file, range).await;
                all.extend(files::read(&name, file.size() as u64, source, decode).await);
            }
        }
        handle.act(move |lab, _| lab.open_submissions(&all));
    });
}

async fn slice(file: &File, range: Range<u64>) -> Slice {
    let (start, end) = (range.start as f64, range.end as f64);
    // A dropped folder may have a size of 0, and only reading the file itself shows that it is a folder.
    let part = if end - start == file.size() {
        Ok(Blob::from(file.clone()))
    } else {
        file.slice_with_f64_and_f64(start, end)
    };
    let buffer = part.map_err(|_| texts::UNREADABLE)?.array_buffer().await.map_err(|_| texts::UNREADABLE)?;
    Ok(Uint8Array::new(&buffer).to_vec())
}
