//! Escapes text for XML and HTML.

pub fn escaped(text: &str) -> String {
    // XML can't express most control characters.
    html_escape::encode_double_quoted_attribute(&text.replace(char::is_control, " ")).into_owned()
}
