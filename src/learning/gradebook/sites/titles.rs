//! The titles of the columns that matter, in lower case. Course sites translate their titles, so German, French and Spanish are
//! included.
//!
//! Moodle's translated titles, and the headers of Canvas's New Quizzes, Google Forms and Microsoft Forms, come from exports in other
//! public projects. The translated titles of times, attempts, groups and forms' addresses haven't been checked against a real export. A
//! title that is wrong is treated like one in an unknown language.

pub(super) type Titles = &'static [&'static str];

pub(super) const NAME: Titles =
    &["full name", "name", "student", "student name", "vollständiger name", "nom complet", "nombre completo"];
pub(super) const FIRST_NAME: Titles =
    &["first name", "firstname", "given name", "vorname", "prénom", "nombre"];
pub(super) const LAST_NAME: Titles = &[
    "last name",
    "lastname",
    "surname",
    "family name",
    "nachname",
    "nom",
    "nom de famille",
    "apellido(s)",
    "apellidos",
];
pub(super) const EMAIL: Titles = &[
    "email address",
    "email",
    "e-mail",
    "e-mail address",
    "student email",
    "e-mail-adresse",
    "adresse de courriel",
    "adresse e-mail",
    "adresse de messagerie",
    "dirección de correo",
    "correo electrónico",
    "dirección de correo electrónico",
];
pub(super) const ACCOUNT: Titles = &[
    "username",
    "user name",
    "id number",
    "student id",
    "student number",
    "matrikelnummer",
    "nutzername",
    "anmeldename",
    "id-nummer",
    "nom d'utilisateur",
    "nombre de usuario",
];
pub(super) const ID: Titles = &["id"];
pub(super) const ATTEMPT: Titles = &["attempt", "versuch", "tentative", "intento"];
/// In a quiz's report. The start comes first, because an unfinished attempt has no end.
pub(super) const QUIZ_TIME: Titles = &[
    "started on",
    "started",
    "begonnen am",
    "begonnen",
    "commencé le",
    "commencé",
    "comenzado el",
    "comenzado",
    "submitted",
];
/// Only Google Forms and Microsoft Forms have these.
pub(super) const FORM_TIME: Titles = &[
    "start time",
    "startzeit",
    "heure de début",
    "hora de inicio",
    "timestamp",
    "zeitstempel",
    "horodateur",
    "marca temporal",
    "completion time",
    "last modified time",
];

pub(super) const IDENTIFIER: Titles = &["identifier", "id", "identifiant", "identificador"];
/// The ASCII letters of the word before a participant's number.
pub(super) const PARTICIPANT: Titles = &["participant", "teilnehmerin", "participante"];
pub(super) const GROUP: Titles = &["group", "gruppe", "groupe", "grupo"];
pub(super) const GRADE: Titles = &["grade", "bewertung", "note", "calificación"];
pub(super) const MAXIMUM: Titles = &["maximum grade", "bestwertung", "note maximale", "calificación máxima"];
pub(super) const GRADED_AT: Titles = &[
    "last modified (grade)",
    "zuletzt geändert (bewertung)",
    "dernière modification (note)",
    "última modificación (calificación)",
];
pub(super) const FEEDBACK: Titles = &[
    "feedback comments",
    "feedback als kommentar",
    "feedback par commentaires",
    "comentarios de retroalimentación",
];
/// A Moodle quiz has these before a question's number. The student wrote none of them, but they may show an example token.
pub(super) const NOT_A_RESPONSE: Titles =
    &["question", "right answer", "frage", "richtige antwort", "pregunta"];
pub(super) const RESPONSE: Titles = &["response", "antwort", "réponse", "respuesta"];
pub(super) const STATUS: Titles = &["state", "status", "état", "statut", "estado"];

pub(super) const SECTION: Titles = &["section", "sectionnames", "abschnitt", "sección"];
pub(super) const SIS_ID: Titles = &["sis user id", "sis id", "sisid"];
pub(super) const SIS_LOGIN: Titles = &["sis login id"];
/// Canvas doesn't translate these.
pub(super) const ONLY_IN_CANVAS: Titles =
    &["sis user id", "sis id", "sisid", "sis login id", "section id", "section sis id", "sectionids"];

/// The words with which a form's question may begin, as in “What is your email address?”.
const OPENING_WORDS: Titles = &[
    "please",
    "enter",
    "what",
    "is",
    "your",
    "university",
    "dein",
    "deine",
    "ihr",
    "ihre",
    "votre",
    "tu",
    "su",
];

/// A title in the form of these lists: in lower case, without a question's opening words and final punctuation, with ASCII in
/// place of full-width characters, and with single spaces in place of underscores and other white space.
pub(super) fn normal(title: &str) -> String {
    let plain = |letter: char| match letter {
        '_' => ' ',
        '’' => '\'',
        '\u{FF01}'..='\u{FF5E}' => char::from((u32::from(letter) - 0xFEE0) as u8),
        _ => letter,
    };
    let title = title.to_lowercase().chars().map(plain).collect::<String>().replace('(', " (");
    let words = title.trim_end_matches([':', '?', '*', ' ']).split_whitespace();
    words.skip_while(|word| OPENING_WORDS.contains(word)).collect::<Vec<_>>().join(" ")
}

/// Such as “response” for “response 2”.
pub(super) fn without_number(title: &str) -> &str {
    title.trim_end_matches(|c: char| c.is_ascii_digit() || c == ' ')
}
