//! Tests of the file formats: damaged input, and the reference of the scenario file.

mod damaged;
mod scenario_file;
