//! Escapes text for XML and HTML.

pub fn escaped(text: &str) -> String {
    // XML can't express most control characters.
    let text = text.replace(char::is_control, " ").replace('&', "&amp;");
    text.replace('<', "&lt;").replace('>', "&gt;").replace('"', "&quot;")
}
