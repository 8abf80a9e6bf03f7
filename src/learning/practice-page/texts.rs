//! The words around a question.

use netsplit_texts::texts;

texts! {
    CHECK = "Check";
    GIVE_UP = "Show the answer";
    NEXT = "Next question";
    FINISH = "See your score";
    RIGHT = "That’s right.";
    wrong(answer) = "Not quite. The answer is {answer}.";
    revealed(answer) = "The answer is {answer}.";
    SELECT_ALL = "Select all that apply.";
    RIGHT_CHOICE = "part of the answer";
    MISSED_CHOICE = "part of the answer, but you missed it";
    WRONG_CHOICE = "not part of the answer";
    CRASHED = "crashed";
    RUNS = "Runs";
    WATCH = "Watch:";
    PLAY = "Play";
    TIME = "Time";
    BAD_LINK = "This link doesn’t open";
    START_QUIZ = "Quiz on all chapters";
    start_chapter_quiz(chapter) = "Quiz on chapter {chapter}";
    CONTINUE_QUIZ = "Continue your quiz";
    NEW_QUIZ = "Start another quiz";
    RETAKE = "Retake this quiz";
    PRACTISE_ALL = "Practise all topics";
    CHOOSE_TOPIC = "Choose a topic";
    EXERCISES = "Written exercises";
    COPY_LINK = "Copy the quiz’s link";
    PRINT = "Print with answers";
    quiz(seed) = "Quiz {seed}";
    chapter_quiz(seed, chapter) = "Quiz {seed} on chapter {chapter}";
    other_quiz(chapter) = "This page has the quiz on chapter {chapter}, but the link names a different quiz.";
    review(scene) = "Review the scene “{scene}”";
    EVENT = "Event";
    position(number, count, title) = "Question {number} of {count}: {title}";
    within(scope, title) = "{scope}: {title}";
    quiz_score(right, count) = "You got {right} of {count} right.";
    WAS_RIGHT = "right";
    WAS_MISSED = "missed";
    PRACTISE_MISSED = "Select a topic to get more questions on it.";
    tally(right, count) = "{right} of {count} right";
    sheet_title(seed) = "Netsplit quiz {seed}";
    answers_title(seed) = "Answers to Netsplit quiz {seed}";
    NAME_LINE = "Name:";
}
