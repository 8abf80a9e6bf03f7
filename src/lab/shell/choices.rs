//! Getters for the page, and choices that change nothing in the run.

use netsplit_scenario::session::Stride;
use netsplit_sim::ids::{ClientId, Key, NodeId};
use netsplit_sim::time::Span;

use crate::charts::choice::{Chart, Kinds};
use crate::compare::Compare;
use crate::guided::Chapter;
use crate::page::panels::Panel;
use crate::present::Present;
use crate::run::Run;
use crate::setup::random_faults::Plan;
use crate::share::Card;
use crate::shell::{Lab, Page, Shown, Work};
use crate::workspace::branches::Branches;
use crate::workspace::clock::Clock;

macro_rules! reads {
    ($($name:ident: $kind:ty,)*) => {
        impl Lab {
            $(pub fn $name(&self) -> &$kind {
                &self.$name
            })*
        }
    };
}

macro_rules! chooses {
    ($($name:ident($value:ident: $kind:ty) => $($place:ident).+;)*) => {
        impl Lab {
            $(pub fn $name(&mut self, $value: $kind) {
                self.$($place).+ = $value;
            })*
        }
    };
}

reads! {
    run: Run,
    clock: Clock,
    shown: Shown,
    work: Work,
    page: Page,
    chapter: Chapter,
    plan: Plan,
    example: Option<usize>,
    share: Option<Card>,
    branches: Branches,
    compare: Compare,
    present: Present,
}

chooses! {
    show_panel(panel: Panel) => shown.panel;
    show_steps(steps: bool) => shown.steps;
    show_protocols(choosing: bool) => shown.choosing;
    name_student(name: String) => work.homework.student;
    show_help(help: bool) => page.help;
    choose_spread(spread: &'static str) => shown.spread;
    choose_copying(copying: bool) => shown.copying;
    choose_stride(stride: Stride) => clock.stride;
    choose_clients(client: Option<ClientId>) => run.workload_of;
    choose_chart(chart: Chart) => run.views.charts.chart;
    choose_kinds(kinds: Kinds) => run.views.charts.kinds;
    choose_reach(reach: Option<Span>) => run.views.charts.reach;
    choose_function(number: usize) => run.views.code.chosen;
    show_file(whole: bool) => run.views.code.expanded;
    search_events(text: String) => run.views.happened.filter.search;
    show_logs(logs: bool) => run.views.data.logs;
    show_keys_from(from: usize) => run.views.data.from;
    show_logs_from(from: Option<usize>) => run.views.data.log_from;
    point_at_shard(key: Option<Key>) => run.ground.attention.pointed.shard;
    point_at_node(node: Option<NodeId>) => run.ground.attention.pointed.node;
    see_through(eyes: Option<NodeId>) => run.ground.attention.eyes;
    explain_model(name: Option<&'static str>) => work.models.chosen;
    measure_fully(full: bool) => work.evidence.full;
    start_registers_with(value: String) => work.histories.initial;
    choose_history_key(key: String) => work.histories.key;
    choose_history_model(model: String) => work.histories.model;
}
