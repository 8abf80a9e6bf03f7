//! The program of the start page.

fn main() {
    netsplit_scenes_page::start::<netsplit_scenes::Player>(&netsplit_scenes::player::bundle::START_PAGE);
}
