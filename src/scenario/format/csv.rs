//! Quotes the fields of a CSV file (RFC 4180, section 2).

/// The field in quotes, whether or not it needs them.
pub fn quoted(field: &str) -> String {
    format!("\"{}\"", field.replace('"', "\"\""))
}

/// One record with its line break. Only the fields that need it are quoted.
pub fn line(fields: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    let quote = |field: &str| {
        if field.contains([',', '"', '\r', '\n']) { quoted(field) } else { field.to_owned() }
    };
    fields.into_iter().map(|field| quote(field.as_ref())).collect::<Vec<_>>().join(",") + "\r\n"
}
