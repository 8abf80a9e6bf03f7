//! The program of the start page, and of the scenes that need no more than it does.

fn main() {
    netsplit_scenes_page::start::<netsplit_scenes::Player>(&netsplit_scenes::player::bundle::START_PAGE);
}
