//! The availability of replicas at three sites. The simulator tries a write for each combination of failed sites.

use netsplit_sim::action::Action;

use super::{Cases, first_accepted};
use crate::draws::Draws;
use crate::figure::{Cell, Figure, Row, Table};
use crate::question::{Field, Form, Question, Run, decimal, joined, listed};
use crate::script::{Script, client, node, node_id, node_name, record, write};
use crate::texts;

const SITES: [&str; 3] = ["London", "Cairo", "Tokyo"];

pub(super) fn generate(draws: &mut Draws, cases: Cases) -> Question {
    // With uptimes in tenths, the probability of each combination is a whole number of thousandths.
    let uptimes = SITES.map(|_| draws.pick(&[9_u64, 9, 9, 8, 8, 7]));
    let (site_of, quorum) = first_accepted(|| {
        let sizes = draws.pick(&[[1, 1, 1], [1, 1, 1], [2, 1, 1], [2, 2, 1], [2, 2, 1], [3, 1, 1]]);
        let order = draws.distinct(3, 3);
        let site_of: Vec<usize> =
            (0..3).flat_map(|site| std::iter::repeat_n(site, sizes[order[site]])).collect();
        let replicas = site_of.len();
        let quorum = if draws.one_in(2) { replicas / 2 + 1 } else { draws.between(1, replicas) };
        // It matters which site is the only one up, or the only one down, so counting sites isn't enough.
        let sizes_matter =
            [quorum, replicas + 1 - quorum].iter().any(|decisive| (2..=sizes[0]).contains(decisive));
        cases.allow(sizes_matter).then_some((site_of, quorum))
    });
    let replicas = site_of.len();

    let (mut runs, mut successes) = (Vec::new(), Vec::new());
    // A bit is set for each failed site. The last combination leaves no node to ask.
    for failed in [0, 1, 2, 4, 3, 5, 6] {
        let is_down = |site: usize| failed >> site & 1 == 1;
        let mut script = Script::new("quorum", (0..replicas).map(node_name));
        script.set_count("w", quorum);
        script.set_time("timeout", 40);
        script.add_client("Ada", site_of.iter().position(|site| !is_down(*site)).expect("a site is up"));
        for replica in (0..replicas).filter(|replica| is_down(site_of[*replica])) {
            script.act(1, Action::Crash(node_id(replica)));
        }
        script.call(10, 0, write(1));
        let session = script.play(80);
        let succeeds = session.cluster().history().operations[0].outcome.is_success();
        let case = match listed((0..3).filter(|site| is_down(*site)).map(|site| SITES[site])) {
            down if down.is_empty() => texts::ALL_SITES_UP.to_owned(),
            down => texts::sites_down(down),
        };
        let label = if succeeds { texts::write_succeeds(&case) } else { texts::write_fails(&case) };
        if succeeds {
            let factors =
                [0, 1, 2].map(|site| if is_down(site) { 10 - uptimes[site] } else { uptimes[site] });
            let (product, formula) = (factors.iter().product::<u64>(), joined(factors.map(decimal), " × "));
            successes.push((product, texts::case_probability(case, formula, decimal(product))));
        }
        runs.push(Run::new(label, move || {
            let mut diagram = record(&session, 5, [client(0)].into_iter().chain((0..replicas).map(node)));
            diagram.view.hides_details = true;
            diagram
        }));
    }
    // The first run is the one that a wrong answer plays, and a run without failures would show nothing.
    runs.rotate_left(1);

    let tenths = successes.iter().map(|(probability, _)| probability).sum();
    let row = |site: usize| Row {
        name: SITES[site].to_owned(),
        cells: (0..replicas)
            .filter(|replica| site_of[*replica] == site)
            .map(|replica| Cell::coloured(node_name(replica), site))
            .collect(),
        note: texts::uptime(uptimes[site] * 10),
        ..Row::default()
    };
    Question {
        given: texts::availability_given(replicas, quorum),
        ask: texts::AVAILABILITY_ASK.to_owned(),
        figure: Figure::Table(Table { headings: Vec::new(), rows: (0..3).map(row).collect() }),
        form: Form::Numbers(vec![Field { label: texts::AVAILABILITY_FIELD.to_owned(), unit: "%", tenths }]),
        explanation: texts::availability_explained(joined(successes.iter().map(|(_, case)| case), "\n")),
        runs,
    }
}
