//! The program of the scenes that have a slider.

fn main() {
    netsplit_scenes_page::start::<netsplit_scenes::slider::SliderPlayer>(
        &netsplit_scenes::player::bundle::SLIDER,
    );
}
