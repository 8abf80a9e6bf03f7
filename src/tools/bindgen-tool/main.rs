//! `netsplit-bindgen-tool MODULE... FROM TO`: the modules of the site that is built fast, each in one piece.

mod glue;

fn main() -> glue::Outcome<()> {
    glue::write(None)
}
