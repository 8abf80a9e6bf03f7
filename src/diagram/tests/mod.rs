//! Tests of the diagram.
