//! The line above the search's results.

use netsplit_texts::texts;

texts! {
    ONE_RESULT = "1 result";
    results(count) = "{count} results";
    NOTHING = "Nothing found. Try another word, or browse the glossary.";
    WEAK = "No page matches well. These results have only some of your words.";
    not_covered(words) = "Nothing found for {words}, so Netsplit probably doesn’t cover this topic. Check the spelling, or browse the glossary.";
    closest(words) = "Nothing found for {words}. These are the closest results.";
}
