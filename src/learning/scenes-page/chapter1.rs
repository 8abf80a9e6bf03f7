//! The program of the scenes that use the drawings of chapter 1.

fn main() {
    netsplit_scenes_page::start::<netsplit_scenes::Player>(&netsplit_scenes::player::bundle::CHAPTER_1);
}
