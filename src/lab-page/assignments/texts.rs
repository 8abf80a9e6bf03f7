//! The texts of assignments.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::COPY;

texts! {
    YOUR_TASK = "The task";
    you_may_change(parts) = "You may change: {parts}. ";
    wanted_and_found(condition, measured) = "Needed: {condition}. Now: {measured}.";
    HAND_IN = "Hand in";
    NAME_OR_NUMBER = "Your name or student number";
    YOUR_TOKEN = "Your answer: copy it, and hand it in";
    FOR_THE_LECTURER = "For the lecturer";

    CHANGE_GOALS = "Change goals and rules";
    STUDENTS_MAY_CHANGE = "Students may change";
    GOAL_IN_WORDS = "The goal, in words";
    GOAL_AS_CONDITION = "Its condition, such as read.p99_ms < 50";
    GOAL_TRIAL = "When it must hold";
    ADD_A_GOAL = "Add a goal";
    REMOVE_GOAL = "Remove";
    CAN_IT_BE_SOLVED = "Can it be solved?";
    guesses_solve(solved, all) = "It can be solved: {solved} of {all} random guesses did it.";
    search_solves(guesses) = "It can be solved: a step-by-step search found a way. None of {guesses} random guesses did.";
    no_solution_yet(tries) = "Looking for a solution: {tries} tries so far.";
    solve_it_first(tries, reached, goals) = "No solution in {tries} tries: the best met {reached} of {goals} goals. It may be impossible, so solve it yourself before you hand it out.";
    LINK_FOR_STUDENTS = "The link for your students. Keep it for marking.";
    MARK_THE_ANSWERS = "Mark the answers";
    PASTE_ANSWERS = "Paste them here, all at once";
    OPEN_AN_EXPORT = "Or open a file with them";
    NOT_GRADED = "Not graded";
    marked_so_far(done, all) = "Marking: {done} of {all}";
    solved_it(solved, all) = "{solved} of {all} solved it";
    FOR_THE_GRADEBOOK = "CSV for the gradebook";
    misses_goals(numbers) = "; misses goal {numbers}";
    CLEAR_MARKS = "Clear";
    SHOW_NEXT_TIME = "Present the most different solutions";
    LEAVE_THE_TASK = "Leave the task";
}

pub(crate) const TASK_TAB: PanelTexts =
    ["Assignment", "Set the goals, share the link, and grade the submissions."];
