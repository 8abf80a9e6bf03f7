//! The scenario crate from outside: texts, links, sessions and measures.

mod acting;
mod explanations;
mod faults;
mod generate;
mod holding;
mod link;
mod long;
mod look;
mod many;
mod measure;
mod moments;
mod other_protocol;
mod play;
mod sharding;
mod shiviz;
mod sites;
mod steps;
mod stored;
mod text;
mod tiny;
mod validate;
mod watching;
mod workload;
