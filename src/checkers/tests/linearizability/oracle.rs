//! Compares our verdicts with those of stateright's testers, which are independent and use another algorithm.
//! Their results are stored in a file, because the library and its dependencies took longer to build than all
//! the checkers.

use netsplit_sim::ids::Value;

use crate::history::observation::{Call, Observations, Outcome};
use crate::testing::{Numbers, judge, observations, operation};

/// A history of a register with few operations at once. A session with an operation that does not end does nothing more.
fn random_history(seed: u64) -> Observations {
    let mut numbers = Numbers(seed);
    let sessions = 2 + numbers.below(5) as u32;
    let mut open: Vec<Option<usize>> = vec![None; sessions as usize];
    let mut operations = Vec::new();
    for event in 0..4 + numbers.below(12) {
        let session = numbers.below(u64::from(sessions)) as usize;
        let value = Some(Value(numbers.below(3))).filter(|value| value.0 > 0);
        match open[session].take() {
            None => {
                let call = if numbers.one_in(2) { Call::Read } else { Call::Write(value) };
                open[session] = Some(operations.len());
                operations.push(operation(session as u32, 0, call, Outcome::Pending, event, None));
            }
            Some(index) => {
                let call = operations[index].call;
                operations[index].outcome =
                    if call == Call::Read { Outcome::Read(value) } else { Outcome::Done };
                operations[index].returned = Some(event);
            }
        }
    }
    observations(operations)
}

/// What stateright 0.31 said of these histories, four bits for each two of them: linearizable, sequential, and the same of
/// the next. Its register begins as 0, which is what ours holds before the first write.
const VERDICTS: &str = include_str!("stateright.txt");

#[test]
#[ignore = "slow"]
fn stateright_agrees() {
    let mut verdicts = [[0; 2]; 2];
    let digits = VERDICTS.chars().filter_map(|digit| digit.to_digit(16));
    let said = digits.flat_map(|digit| [digit & 3, digit >> 2]);
    for (seed, said) in said.enumerate() {
        let history = random_history(seed as u64);
        for (index, name) in ["linearizable", "sequential"].into_iter().enumerate() {
            let expected = said >> index & 1 == 1;
            let found = judge(name, &history).name();
            assert_eq!(found == "holds", expected, "{name}, seed {seed}: {:#?}", history.operations);
            verdicts[index][usize::from(expected)] += 1;
        }
    }
    assert!(verdicts.iter().flatten().all(|&count| count > 2_000), "{verdicts:?}");
}
