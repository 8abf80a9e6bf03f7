//! The texts of assignments.

use netsplit_texts::texts;

use crate::widgets::panel::PanelTexts;
pub(crate) use crate::widgets::texts::COPY;

texts! {
    ASSIGNMENT = "Assignment";
    you_may_change(parts) = "You may change: {parts}. ";
    wanted_and_found(condition, measured) = "Required: {condition}. Measured: {measured}.";
    SUBMIT = "Submit";
    NAME_OR_NUMBER = "Your name or student number";
    YOUR_TOKEN = "Your token: copy it and submit it";
    EDIT_OR_GRADE = "Edit or grade (instructors)";

    CHANGE_GOALS = "Goals and rules";
    STUDENTS_MAY_CHANGE = "Students may change";
    GOAL_IN_WORDS = "Goal description";
    GOAL_AS_CONDITION = "Condition, such as read.p99_ms < 50";
    GOAL_TRIAL = "Failure scenario";
    ADD_A_GOAL = "Add a goal";
    REMOVE_GOAL = "Remove";
    CAN_IT_BE_SOLVED = "Check that it’s solvable";
    guesses_solve(solved, all) = "It’s solvable: {solved} of {all} random guesses met every goal.";
    search_solves(guesses) = "It’s solvable: a step-by-step search found a solution, though none of {guesses} random guesses did.";
    no_solution_yet(tries) = "Searching for a solution: {tries} attempts so far.";
    solve_it_first(tries, reached, goals) = "No solution in {tries} attempts: the best met {reached} of {goals} goals. It may be impossible, so \
        solve it yourself before you assign it.";
    LINK_FOR_STUDENTS = "Link for students (keep it for grading)";
    GRADING = "Grading";
    PASTE_THE_LINK = "First paste the link that you gave your students, because it holds the assignment’s goals.";
    OPEN_ASSIGNMENT = "Open the assignment";
    PASTE_SUBMISSIONS = "Paste all submissions here";
    OPEN_AN_EXPORT = "Open a file of submissions";
    NOT_GRADED = "Not graded";
    graded_so_far(done, all) = "Grading: {done} of {all}";
    solved_it(solved, all) = "{solved} of {all} solved it";
    FOR_THE_GRADEBOOK = "Save grades as CSV";
    misses_goals(numbers) = "; misses goal {numbers}";
    CLEAR_GRADES = "Clear";
    PRESENT_SOLUTIONS = "Present contrasting solutions";
    CLOSE_ASSIGNMENT = "Close the assignment";
}

pub(crate) const ASSIGNMENT_TAB: PanelTexts =
    ["Assignment", "Set the goals, share the link, and grade the submissions."];
