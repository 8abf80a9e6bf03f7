//! Choosing a file, and reading it as text.

use js_sys::futures::spawn_local;
use web_sys::{File, FileList, HtmlInputElement};

use super::texts;
use crate::browser::platform::await_text;
use crate::widgets::prelude::*;

pub(crate) fn file(
    name: &'static str,
    accept: Option<&'static str>,
    words: &'static str,
    take: Callback<File>,
) -> Html {
    let onchange = move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        field.files().and_then(|files| files.get(0)).into_iter().for_each(|file| take.emit(file));
        // Otherwise choosing the same file again would fire no event.
        field.set_value("");
    };
    html! { <label class="file"><input type="file" data-control={name} {accept} {onchange} /><span>{ words }</span></label> }
}

pub(crate) fn several_files(name: &'static str, words: &'static str, take: Callback<Vec<File>>) -> Html {
    let onchange = move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        take.emit(all_of(field.files()));
        // Otherwise choosing the same files again would fire no event.
        field.set_value("");
    };
    html! {
        <label class="file">
            <input type="file" multiple=true data-control={name} {onchange} /><span>{ words }</span>
        </label>
    }
}

/// Reads files, and calls `done` with the name and the text of each, or with an error message.
pub(crate) fn read_all(files: Vec<File>, done: Callback<Result<Vec<(String, String)>, String>>) {
    spawn_local(async move {
        let mut all = Vec::new();
        for file in files {
            match file.text().await.ok().and_then(|text| text.as_string()) {
                Some(text) => all.push((file.name(), text)),
                None => return done.emit(Err(texts::unreadable(file.name()))),
            }
        }
        done.emit(Ok(all));
    });
}

pub(crate) fn all_of(list: Option<FileList>) -> Vec<File> {
    list.iter().flat_map(|list| (0..list.length()).filter_map(|index| list.get(index))).collect()
}

/// Reads a file, and calls `take` with its name and either its text or an error message.
pub(crate) fn read(
    handle: &Handle,
    file: &File,
    most_bytes: usize,
    take: fn(&mut Lab, Side, &str, Result<String, String>),
) {
    let name = file.name();
    if file.size() > most_bytes as f64 {
        let why = texts::too_large(&name, most_bytes >> 20);
        return handle.act(move |lab, side| take(lab, side, &name, Err(why.clone())));
    }
    let done = handle.on(move |lab, side, text: Option<String>| {
        take(lab, side, &name, text.ok_or_else(|| texts::unreadable(&name)));
    });
    await_text(file.text(), done);
}
