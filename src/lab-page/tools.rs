//! Everything that the first screen does not need: panels, sharing, presenting, other pages, workers.
//!
//! The deployed site has all this in a second module, which is fetched at the first press, or when an address asks for it.
//! The build cuts the program at [`Tools`]: whatever is reached only through it goes there. So the first screen's code must
//! not name a panel or one of these components; it asks [`later`](crate::later).

use netsplit_lab::Effect;
use netsplit_lab::keystroke::Keystroke;

use crate::live::Act;
use crate::panels::spacetime::Diagram;
use crate::panels::{BELOW, BESIDE};
use crate::prelude::*;
use crate::tab::{View, view};
use crate::workers::Workers;
use crate::{chapter, compare, controls, dialogs, evidence, history, platform, present, share, task, wall};

pub(crate) struct Tools {
    pub(crate) beside: &'static [Tab],
    pub(crate) below: &'static [Tab],
    pub(crate) controls: View,
    pub(crate) examples: View,
    pub(crate) compare_bar: View,
    pub(crate) share: View,
    pub(crate) present: View,
    pub(crate) wall: View,
    pub(crate) talk: View,
    pub(crate) task: View,
    pub(crate) strip: View,
    pub(crate) evidence: View,
    pub(crate) history: View,
    pub(crate) help: View,
    pub(crate) present_key: fn(&Lab, &Keystroke, &KeyboardEvent) -> Option<Act>,
    pub(crate) try_again: fn(&mut Lab),
    pub(crate) backstage: fn(&Live) -> Box<dyn Backstage>,
}

pub(crate) static TOOLS: Tools = Tools {
    beside: BESIDE,
    below: BELOW,
    controls: view::<controls::LabControls>,
    examples: |live| controls::examples(&live.read(), live),
    compare_bar: view::<compare::CompareBar>,
    share: view::<share::ShareCard>,
    present: view::<present::PresentView>,
    wall: view::<wall::WallView>,
    talk: |live| wall::talk(&live.read(), live),
    task: |live| task::card(&live.read(), live),
    strip: view::<chapter::Strip>,
    evidence: view::<evidence::EvidenceView>,
    history: view::<history::HistoryView>,
    help: view::<dialogs::Help>,
    present_key: |lab, key, event| present::key(lab, key, event).and_then(crate::live::act),
    try_again: Lab::try_again,
    backstage: |live| {
        Box::new(Behind {
            workers: Workers::new(live.clone()),
            diagram: Diagram::default(),
            live: live.clone(),
        })
    },
};

/// What the tools do outside of any component.
pub(crate) trait Backstage {
    /// For effects that the shell does not know.
    fn perform(&mut self, effect: Effect);
    fn paint(&mut self);
    fn read_colours(&mut self);
}

struct Behind {
    workers: Workers,
    diagram: Diagram,
    live: Live,
}

impl Backstage for Behind {
    fn perform(&mut self, effect: Effect) {
        match effect {
            Effect::Work(desk, task) => self.workers.give(desk, task),
            Effect::Stop(desk) => self.workers.stop(desk),
            Effect::Fetch(path) => {
                platform::fetch(
                    &path,
                    self.live.on(|lab, text: Option<String>| lab.take_scenes(text.as_deref())),
                );
            }
            _ => {}
        }
    }

    fn paint(&mut self) {
        self.diagram.show(&self.live);
    }

    fn read_colours(&mut self) {
        self.diagram.read_colours();
    }
}
