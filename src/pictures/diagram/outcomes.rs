//! Samples a handle's range with real runs, for the outcome strip.

use netsplit_sim::time::Time;

/// The range is first sampled at this many equal steps. An outcome that is narrower than one step may be missed.
const STEPS: u64 = 24;
/// How often the step between two different outcomes is halved.
const BISECTIONS: u32 = 5;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outcome {
    /// A word or two, such as `blocked`.
    pub name: String,
    pub tone: Tone,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tone {
    #[default]
    Neutral,
    Good,
    Bad,
}

impl Tone {
    /// Its class in `diagram.css`.
    pub fn class(self) -> &'static str {
        match self {
            Self::Neutral => "sd-neutral",
            Self::Good => "sd-good",
            Self::Bad => "sd-bad",
        }
    }
}

/// Neighbouring positions with the same outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stretch {
    pub from: Time,
    pub to: Time,
    pub outcome: Outcome,
}

/// `outcome` plays the run with the handle at a position.
pub fn sample((from, to): (Time, Time), outcome: &mut dyn FnMut(Time) -> Outcome) -> Vec<Stretch> {
    let mut stretches = vec![Stretch { from, to: from, outcome: outcome(from) }];
    for step in 1..=STEPS {
        let at = Time(from.0 + to.since(from).0 * step / STEPS);
        let found = outcome(at);
        // One step may hold several changes, so the search continues from each change that it finds.
        while let Some(last) = stretches.last_mut() {
            if last.outcome == found {
                last.to = at;
                break;
            }
            let (mut high, mut next) = (at, found.clone());
            for _ in 0..BISECTIONS {
                let middle = Time(last.to.0.midpoint(high.0));
                match outcome(middle) {
                    same if same == last.outcome => last.to = middle,
                    other => (high, next) = (middle, other),
                }
            }
            last.to = high;
            stretches.push(Stretch { from: high, to: high, outcome: next });
        }
    }
    stretches
}
