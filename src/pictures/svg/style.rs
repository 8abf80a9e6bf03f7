//! Resolves an element's declarations to the values of SVG 1.1 attributes.

use crate::brackets::{split_outside_brackets, until_closed};
use crate::sheet::Declaration;

/// The properties that can be written as attributes. The others are for the page, such as `cursor` and `transition`.
pub(crate) const ATTRIBUTES: [&str; 16] = [
    "fill",
    "fill-opacity",
    "stroke",
    "stroke-width",
    "stroke-opacity",
    "stroke-dasharray",
    "stroke-linecap",
    "stroke-linejoin",
    "opacity",
    "font-family",
    "font-size",
    "font-style",
    "font-weight",
    "letter-spacing",
    "text-anchor",
    "transform",
];
const DEFAULT_FONT_SIZE_PX: f64 = 16.0;

pub(crate) struct Style<'a> {
    /// The last declaration of a property wins.
    pub(crate) declarations: Vec<Declaration<'a>>,
    pub(crate) parent: Option<&'a Self>,
}

impl Style<'_> {
    /// The value to write for one of the [`ATTRIBUTES`], or `None` if the element doesn't set it.
    pub(crate) fn attribute(&self, name: &str) -> Option<String> {
        let value = self.own(name)?;
        Some(match (name, value.as_str()) {
            (_, "currentColor") => self.inherited("color")?,
            (_, "transparent") => "none".to_owned(),
            ("font-size", _) => rounded(self.font_size_px()),
            // SVG 1.1 has no `vector-effect`, so the width has to undo the scaling.
            ("stroke-width", _)
                if self.own("vector-effect").is_some_and(|effect| effect == "non-scaling-stroke") =>
            {
                rounded(length_px(&value, self.font_size_px())? / self.scale())
            }
            // The attribute can't express another origin, and would move the shape away.
            ("transform", _) if self.own("transform-origin").is_some() => return None,
            ("transform", _) => transform(&value),
            _ => value,
        })
    }

    /// The element's own value, with its variables replaced.
    pub(crate) fn own(&self, name: &str) -> Option<String> {
        self.substitute(self.declared(name)?).filter(|value| value != "inherit")
    }

    pub(crate) fn inherited(&self, name: &str) -> Option<String> {
        self.own(name).or_else(|| self.parent?.inherited(name))
    }

    fn declared(&self, name: &str) -> Option<&str> {
        self.declarations.iter().rfind(|(property, _)| *property == name).map(|(_, value)| *value)
    }

    /// A variable is resolved at the element that declares it. `initial` unsets it, which is how a theme is chosen.
    fn variable(&self, name: &str) -> Option<String> {
        match self.declared(name) {
            Some("initial") => None,
            Some(value) => self.substitute(value),
            None => self.parent?.variable(name),
        }
    }

    /// Replaces each `var()`. Returns `None` if one has neither a value nor a fallback.
    fn substitute(&self, mut value: &str) -> Option<String> {
        let mut result = String::new();
        while let Some((before, rest)) = value.split_once("var(") {
            let (arguments, after) = until_closed(rest);
            result += before;
            result += &match arguments.split_once(',') {
                Some((name, fallback)) => self.variable(name).or_else(|| self.substitute(fallback))?,
                None => self.variable(arguments)?,
            };
            value = after;
        }
        Some((result + value).trim().to_owned())
    }

    /// How much the element and its ancestors are enlarged, along the x axis.
    fn scale(&self) -> f64 {
        let transform = self.attribute("transform").unwrap_or_default();
        let factor = |arguments: &str| arguments.split([' ', ',', ')']).next()?.parse::<f64>().ok();
        let own: f64 = transform.split("scale(").skip(1).filter_map(factor).product();
        own.abs() * self.parent.map_or(1.0, Self::scale)
    }

    fn font_size_px(&self) -> f64 {
        let em = self.parent.map_or(DEFAULT_FONT_SIZE_PX, Self::font_size_px);
        self.own("font-size").and_then(|size| length_px(&size, em)).unwrap_or(em)
    }
}

fn rounded(value: f64) -> String {
    ((value * 100.0).round() / 100.0).to_string()
}

fn length_px(text: &str, em: f64) -> Option<f64> {
    if let Some(rest) = text.strip_prefix("max(") {
        let lengths = split_outside_brackets(until_closed(rest).0, ',');
        lengths.into_iter().filter_map(|length| length_px(length.trim(), em)).reduce(f64::max)
    } else if let Some(factor) = text.strip_suffix("em") {
        Some(factor.parse::<f64>().ok()? * em)
    } else {
        text.trim_end_matches("px").parse().ok()
    }
}

/// The attribute has no units, and no functions for a single axis.
fn transform(css: &str) -> String {
    let function = |text: &str| {
        let (name, arguments) = text.trim().split_once('(')?;
        let arguments = arguments.replace("px", "").replace("deg", "");
        Some(match name {
            "translateX" => format!("translate({arguments})"),
            "translateY" => format!("translate(0 {arguments})"),
            "scaleX" => format!("scale({arguments} 1)"),
            "scaleY" => format!("scale(1 {arguments})"),
            _ => format!("{name}({arguments})"),
        })
    };
    css.split(')').filter_map(function).collect::<Vec<_>>().join(" ")
}
