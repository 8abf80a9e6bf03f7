//! A run with other settings and added steps. An example's checks and its page play such variants.

use netsplit_scenario::format::fields::Fields;
use netsplit_scenario::format::read;
use netsplit_scenario::format::tree::{Tree, Value, field};
use netsplit_scenario::{Problem, Session};

#[derive(Clone, Debug, PartialEq)]
pub struct Variant {
    run: Tree,
    steps: Option<Value>,
}

impl Variant {
    pub fn of(run: Tree) -> Self {
        Self { run, steps: None }
    }

    /// Merges the field `change` into the run. The field `do` replaces the added steps.
    pub fn changed_by(&self, fields: &mut Fields<'_>) -> Self {
        let Self { mut run, steps } = self.clone();
        if let Some(change) = fields.get("change") {
            run.merge(change.clone());
        }
        Self { run, steps: fields.get("do").map(|tree| tree.value.clone()).or(steps) }
    }

    pub fn start(&self) -> Result<Session, Vec<Problem>> {
        let scripts = [field(&self.run, "script"), self.steps.as_ref()];
        let steps = scripts.into_iter().flatten().flat_map(|script| match script {
            Value::List(steps) => steps.clone(),
            step => vec![step.clone().into()],
        });
        let mut run = self.run.clone();
        if let Value::Table(table) = &mut run.value {
            table.retain(|(name, _)| name != "script");
            table.push(("script".to_owned(), Value::List(steps.collect()).into()));
        }
        let mut scenario = read::scenario(&run)?;
        scenario.script.sort_by_key(|step| step.at);
        Session::new(scenario)
    }
}
