//! Tests of “What happened”. This file has the shared helpers.

mod elections;
mod every_mode;
mod links;

use crate::Lab;
use crate::shell::tests::{page, settle};

fn example(id: &str) -> Lab {
    let mut lab = page(&format!("#/example/{id}"));
    settle(&mut lab);
    lab
}

fn link(lab: &Lab) -> String {
    lab.workspace.own_route().expect("it is short").print()
}

fn open(hash: &str) -> Lab {
    let mut lab = page(hash);
    settle(&mut lab);
    lab
}
