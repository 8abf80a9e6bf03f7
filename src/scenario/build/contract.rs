//! Combines the contracts of nodes that have different parameters into one that holds for the whole cluster.

use netsplit_sim::protocol::{Configuration, Contract, Needs, Survives};

/// The contract that holds with each of several configurations: the weakest of every part.
pub fn weakest(configurations: &[Configuration], of: impl Fn(&Configuration) -> Contract) -> Contract {
    let mut different: Vec<&Configuration> = configurations.iter().collect();
    different.dedup();
    different.into_iter().map(of).reduce(weaker_of).expect("a cluster has a node")
}

fn weaker_of(mut a: Contract, b: Contract) -> Contract {
    // Models are ordered from strongest to weakest, and each has its own sentence.
    if b.consistency > a.consistency {
        (a.consistency, a.durability) = (b.consistency, b.durability);
    }
    a.reads = stricter_needs(a.reads, b.reads);
    a.writes = stricter_needs(a.writes, b.writes);
    a.promises.retain(|promise| b.promises.contains(promise));
    a.overwrites |= b.overwrites;
    for by_hand in b.by_hand {
        match a.by_hand.iter_mut().find(|mine| mine.command == by_hand.command) {
            Some(mine) => mine.ends.extend(by_hand.ends),
            None => a.by_hand.push(by_hand),
        }
    }
    for (mine, other) in a.tolerances.iter_mut().zip(b.tolerances) {
        if rank(other.survives) < rank(mine.survives) {
            *mine = other;
        }
    }
    a
}

/// Needing one particular node is a stronger requirement than needing any node.
fn stricter_needs(a: Needs, b: Needs) -> Needs {
    let rank = |needs: Needs| match needs {
        Needs::Any(nodes) => (0, nodes),
        Needs::Primary(others) => (1, others),
        Needs::Roles(_) => (1, 0),
    };
    if rank(b) > rank(a) { b } else { a }
}

fn rank(survives: Survives) -> u64 {
    match survives {
        Survives::None => 0,
        Survives::Nodes(nodes) => 1 + u64::from(nodes),
        Survives::Within(error) => 1 + error.0,
        Survives::Any => u64::MAX,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use netsplit_sim::protocol::{Consistency, Fault, Promise, Tolerance};

    #[test]
    fn the_weakest_of_each_part_holds() {
        let contract = |Configuration { values, .. }: &Configuration| {
            let strong = values[0] == 1;
            let survives = |any: bool| if any { Survives::Any } else { Survives::Nodes(2) };
            let tolerance = |fault, survives| Tolerance { fault, survives, then: "It goes on." };
            Contract {
                consistency: if strong { Consistency::Linearizable } else { Consistency::Eventual },
                durability: "It is somewhere.",
                reads: if strong { Needs::Primary(0) } else { Needs::Any(3) },
                writes: Needs::Any(values[0] as u16),
                promises: if strong {
                    vec![Promise::Linearizable, Promise::Converges]
                } else {
                    vec![Promise::Converges, Promise::NoLostWrites]
                },
                tolerances: vec![
                    tolerance(Fault::Cut, survives(strong)),
                    tolerance(Fault::Loss, survives(!strong)),
                ],
                overwrites: !strong,
                by_hand: Vec::new(),
            }
        };
        let together = weakest(&[[1].into(), [1].into(), [4].into()], contract);
        assert_eq!(together, weakest(&[[4].into(), [1].into()], contract));
        assert_eq!(together.consistency, Consistency::Eventual);
        assert_eq!((together.reads, together.writes), (Needs::Primary(0), Needs::Any(4)));
        assert_eq!(together.promises, [Promise::Converges]);
        assert!(together.tolerances.iter().all(|t| t.survives == Survives::Nodes(2)));
        assert_eq!(weakest(&[[1].into()], contract), contract(&[1].into()));
    }
}
