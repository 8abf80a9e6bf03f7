//! The program of the scenes that play on a space-time diagram.

fn main() {
    netsplit_scenes_page::start::<netsplit_scenes::diagram::DiagramPlayer>(
        &netsplit_scenes::player::bundle::DIAGRAMS,
    );
}
