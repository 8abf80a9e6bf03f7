//! The texts of assignments.

use netsplit_texts::texts;

use crate::state::widgets::panel::PanelTexts;
pub(crate) use crate::state::widgets::texts::COPY;

// The student's side.
texts! {
    ASSIGNMENT = "Assignment";
    FAULTS_DONT_COUNT = "The faults on the map don’t affect the goals.";
    REMOVE_FAULTS = "Remove the faults";
    CHECKING = "Checking";
    MET = "Met";
    NOT_MET = "Not met";
    now(measured) = "Now: {measured}";
    ALL_MET = "Every goal is met.";
    ENOUGH_MET = "Enough goals are met.";
    GET_TOKEN = "Get your token";
    NAME_OR_NUMBER = "Your name or student number";
    EXPLAIN = "Why does your solution work? A few sentences are enough.";
    NAME_FIRST = "Enter your name to get your token.";
    YOUR_TOKEN = "Your token: copy it, and paste it into your course site";
    TOKEN_IS_UNSOLVED = "This run misses at least one goal, so it counts as not solved. If you change it, copy the token again.";
    EDIT_OR_GRADE = "Edit or grade (instructors)";
    UNDO = "Undo";
    START_OVER = "Start over";
    cant_open(why) = "This assignment can’t be opened: {why}.";
}

// The run that decided a goal.
texts! {
    SHOW_FAILURE = "Show me the failure";
    WATCH_THE_TEST = "Watch the test";
    TEST_RUN = "Test of a goal";
    in_this_test(failure, cut_off, destroyed) = "In this test, {failure}: cut off from the other nodes at {cut_off} s, and destroyed at {destroyed} s.";
    time_to_recover(from) = "The cluster has until {from} s to recover. Only later requests count.";
    PLAYING_THE_TEST = "The map is playing this goal’s worst run…";
    TEST_HAS_ENDED = "The test has ended.";
    FOLLOW_VICTIM = "Follow this request";
    BACK_TO_DESIGN = "Back to your design";
}

// A level of the design challenges.
texts! {
    CHALLENGE = "Design challenge";
    level(number, title) = "Level {number}: {title}";
    ALL_LEVELS = "All levels";
    goals_met(met, needed) = "Goals met: {met} of {needed}";
    ADD_NODE = "Add a node";
    REMOVE_NODE = "Remove a node";
    REPLICATION = "Replication…";
    SHARDING = "Sharding…";
    SETTINGS = "Settings…";
    DRAG_A_NODE = "Drag a node to move it.";
    show_hint(number, all) = "Show hint {number} of {all}";
    hint(number) = "Hint {number}.";
    SOLVED = "✓ Solved";
    YOUR_DESIGN = "This design";
    OUR_DESIGN = "Our design";
    NODES_USED = "Nodes used";
    SKIP_LEVEL = "Skip the challenge →";
    NEXT_LEVEL = "Next level →";
    SEE_PROGRESS = "See your progress →";
    COPY_SOLUTION = "Copy this solution’s link";
    PLAY_THE_SCENE = "Play the scene on this idea";
    READ_THE_BOOK = "Read about it in the book";
    COMMON_MISTAKE = "A tempting mistake.";
    WHAT_HAPPENED = "What happened.";
    WHAT_WE_SIMPLIFIED = "What we simplified.";
    THE_FIX_IS_OURS = "The fix in this level is ours. It isn’t necessarily what the company did.";
    READ_THE_POST_MORTEM = "Read the post-mortem";
}

// Setting an assignment.
texts! {
    MORE_RULES = "More rules";
    GOALS_NEEDED = "Goals needed";
    ALL_GOALS = "All";
    any_goals(count) = "Any {count}";
    SITE_DISTANCE = "Minimum site distance";
    CLOSER_SITES_FAIL = "Sites that are closer than this fail together.";
    FIXED_NODES = "Nodes that students can’t move or remove";
    SCRIPTED_OUTAGE = "Scripted outage";
    HOW_TO_RECORD = "Play the run, and crash nodes or cut links on the map. Then record those faults, to test goals against them.";
    HOW_TO_USE_OUTAGE = "To test a goal against these faults, choose “despite the outage” below that goal.";
    RECORD_OUTAGE = "Record the faults on the map";
    REMOVE_OUTAGE = "Remove the outage";
    GOALS_AND_VALUES = "Goals, checked against the cluster on the map";
    INSTRUCTIONS = "Instructions for students";
    STUDENTS_MAY_CHANGE = "Students may change";
    NOTHING_IS_FREE = "Students can’t change anything, so they can’t solve this.";
    MAP_IS_THE_START = "Students start with the cluster on the map. You can change it there.";
    MAP_DIFFERS = "The map no longer shows the cluster that students start with.";
    START_FROM_MAP = "Make this the starting cluster";
    LIMIT = "Limit";
    trial_of_goal(number) = "Failure scenario of goal {number}";
    CHOOSE_A_GOAL = "Choose a goal to add";
    CUSTOM_GOAL = "Custom condition";
    ADD_GOAL = "Add";
    GOAL_IN_WORDS = "Description for students";
    GOAL_AS_CONDITION = "Condition, such as read.p90_ms < 50";
    REMOVE_GOAL = "Remove";
    CAN_IT_BE_SOLVED = "Check that it’s solvable";
    guesses_solve(solved, all) = "It’s solvable: {solved} of {all} random guesses solved it.";
    search_solves(guesses) = "It’s solvable: a step-by-step search found a solution, though none of {guesses} random guesses did.";
    no_solution_yet(tries) = "Searching for a solution: {tries} attempts so far.";
    solve_it_first(tries, reached, goals) = "No solution in {tries} attempts: the best met {reached} of {goals} goals. It may be impossible, so \
        solve it yourself before you assign it.";
    LINK_FOR_STUDENTS = "Link for students (keep it for grading)";
    LINK_CHANGES = "Every edit changes the link, so copy it last.";
    SEE_AS_STUDENT = "See it as a student";
    ASSIGN_A_PUZZLE = "Assign a puzzle instead";
    PUZZLE = "Puzzle";
    puzzle_of_chapter(chapter, title) = "Chapter {chapter}: {title}";
    REQUIRE_PAR = "Require par, the fewest edits found";
    PUZZLES_ARE_PUBLIC = "The puzzle’s scene in its chapter can show a solution, so read the students’ explanations.";
}

// Choosing the cluster that students get.
texts! {
    WHICH_CLUSTER = "Which cluster do students get?";
    WHY_WE_ASK = "The map differs from the assignment’s starting cluster. If the map shows your solution, keep the starting cluster.";
    KEEP_THE_START = "Keep the starting cluster";
    USE_THE_MAP = "Use the cluster on the map";
    TESTING_CLUSTER = "Testing this cluster against the goals…";
    meets_some_goals(met, all) = "This cluster meets {met} of {all} goals.";
    MEETS_EVERY_GOAL = "This cluster already meets every goal, so students would have nothing to solve.";
    MEETS_ENOUGH_GOALS = "This cluster already meets enough goals, so students would have nothing to solve.";
    cant_be_tested(why) = "This cluster can’t be tested: {why}";
    cant_be_the_start(problem) = "Students can’t get this cluster: {problem}.";
}

// An exercise.
texts! {
    ASSIGN_AN_EXERCISE = "Assign an exercise instead";
    EXERCISE = "Exercise";
    numbered_exercise(number, title) = "{number}. {title}";
    PARTIAL_CREDIT = "Give partial credit";
    TESTS_ARE_PUBLIC = "Students write the protocol in JavaScript, and run the same tests that grade it.";
    OPEN_EXERCISE = "Open the exercise";
    TESTS = "Tests";
    PARTIAL_CREDIT_RULE = "Each test that the starter fails earns an equal part of the points, but only if the first test passes.";
    all_tests_count(count) = "A solution earns its points only if it passes all {count} tests.";
    random_runs(runs) = "{runs} runs with random faults. The search runs only if the other tests pass, and otherwise counts as failed.";
    FIRST_FAILURES = "Solutions by their first failure";
    fails_tests(numbers) = "Tests failed: {numbers}";
    OPEN_FAILING_RUN = "Open the failing run";
}

// Grading.
texts! {
    GRADING = "Grading";
    grading(title) = "Grading “{title}”.";
    GRADING_UNTITLED = "Grading an untitled assignment.";
    PASTE_THE_LINK = "First paste the link that you gave your students, because it holds the assignment’s goals.";
    OPEN_ASSIGNMENT = "Open the assignment";
    OPEN_FILES = "Open an export or a zip";
    OPEN_FOLDER = "Open a folder";
    PASTE_SUBMISSIONS = "Or paste tokens here";
    WHAT_TO_OPEN = "Open your course site’s export, and you get a file with the grades that the site can import. Nothing is uploaded.";
    KIND_OF_EXPORT = "Kind of export";
    AUTOMATIC = "Automatic";
    LOAD_ASSIGNMENT = "Load the assignment";
    UNREADABLE = "the browser can’t read it. If it is a folder, use “Open a folder”";
    graded_so_far(done, all) = "Grading: {done} of {all} tokens";
    TRY_AGAIN = "Try again";
    solved_it(solved, all) = "{solved} of {all} solved it";
    status_count(status, count) = "{status}: {count}";
    share_a_token(count) = "{count} students have the same token as someone else.";
    GOALS = "Goals";
    GRADED_AGAINST = "Submissions are graded against these goals";
    measured_between(from, to) = "Latencies and percentages are measured from {from} s to {to} s. Lost writes and violations count over the whole run.";
    APPROACHES = "Approaches";
    misses_goals(numbers) = "Goals not met: {numbers}";
    typed_name(name) = "Name in token: {name}";
    CLEAR_GRADES = "Clear";
    PRESENT_SOLUTIONS = "Present contrasting solutions";
    SAVE_REPORT = "Save a full report";
    EMPTY_GRADES = "A student without an intact token gets no grade, not a zero.";
    POINTS = "Points for a solution";
    WHICH_ATTEMPT = "Attempt that counts";
    EXISTING_GRADES = "Existing grades that differ";
    CANVAS_TITLE = "Assignment’s title in Canvas";
}

pub(crate) const SETTING_TAB: PanelTexts =
    ["Set up", "Choose the goals, and copy the link for your students."];
pub(crate) const GRADING_TAB: PanelTexts =
    ["Grade", "Open the submissions, and save the grades for your course site."];

pub(super) const COLUMNS: [&str; 4] = ["Student", "Grade", "Result", "Explanation"];
pub(super) const COUNTED: [&str; 2] = ["The last", "The best"];
pub(super) const KEEP_OR_REPLACE: [&str; 2] = ["Keep", "Replace"];
/// In the order of [`Site`](netsplit_gradebook::Site).
pub(super) const EXPORTS: [&str; 5] =
    ["Moodle assignment", "Canvas", "Moodle quiz", "Form or other table", "Separate files or tokens"];

/// Each course site, and the files to take from it.
pub(super) const SOURCES: [[&str; 2]; 5] = [
    [
        "Moodle assignment",
        "The grading worksheet. If students uploaded files, also the zip of all submissions.",
    ],
    ["Moodle quiz", "The Responses report, as CSV."],
    [
        "Canvas",
        "A quiz’s Student Analysis, or an assignment’s zip of submissions. Add the gradebook’s export, so that existing grades are kept.",
    ],
    ["Google or Microsoft Forms", "The responses, as CSV or as an Excel workbook."],
    ["Anything else", "A folder or zip with a file for each student, or saved emails."],
];

/// For each [`Site`](netsplit_gradebook::Site), the button that saves the grades, and what to do with the file.
pub(super) const IMPORTS: [[&str; 2]; 5] = [
    ["Save the worksheet for Moodle", "Upload it on the assignment’s page, with “Upload grading worksheet”."],
    ["Save grades for Canvas", "Import it in the course’s gradebook."],
    [
        "Save grades for Moodle",
        "Import it in the course’s gradebook. Identify users by email address, and map the column “Netsplit” to a grade item whose maximum is the points for a solution.",
    ],
    ["Save grades as CSV", "The file has each student’s row, with the grade added."],
    [
        "Save grades as CSV",
        "These submissions have only the names that students typed. Open your course site’s export to get a file that it imports.",
    ],
];
