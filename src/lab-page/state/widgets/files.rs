//! Choosing a file, and reading it as text.

use js_sys::Uint8Array;
use js_sys::futures::spawn_local;
use netsplit_files::text::{Decoded, encoding};
use web_sys::{File, FileList, HtmlInputElement, TextDecoder, TextDecoderOptions};

use super::texts;
use crate::state::widgets::prelude::*;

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
            match text_of(&file).await {
                Ok(text) => all.push((file.name(), text)),
                Err(why) => return done.emit(Err(why)),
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
    let (file, done) = (file.clone(), handle.on(move |lab, side, text| take(lab, side, &name, text)));
    spawn_local(async move { done.emit(text_of(&file).await) });
}

async fn text_of(file: &File) -> Result<String, String> {
    let buffer = file.array_buffer().await.map_err(|_| texts::unreadable(file.name()))?;
    decode(&Uint8Array::new(&buffer).to_vec()).exact().map_err(|why| texts::garbled(file.name(), why))
}

/// The same as [`netsplit_files::text::decode`], but the browser already has the decoders.
pub(crate) fn decode(bytes: &[u8]) -> Decoded {
    let decoded = |is_strict| {
        let options = TextDecoderOptions::new();
        options.set_fatal(is_strict);
        TextDecoder::new_with_label_and_options(encoding(bytes), &options)?.decode_with_u8_array(bytes)
    };
    match decoded(true) {
        Ok(text) => Decoded { text, had_errors: false },
        Err(_) => Decoded { text: decoded(false).unwrap_or_default(), had_errors: true },
    }
}
