//! Tests the page that checks histories, and the worker that parses them.

use netsplit_experiments::history_check::Options;
use netsplit_lab::check::history_check::FILE_BYTES;
use netsplit_lab::shell::To;

use crate::shell::tests::{TestWorkers, page, picture, values};

#[test]
fn a_history_is_read_checked_and_drawn() {
    let (mut lab, mut workers) = (page("#/history"), TestWorkers::default());
    workers.take(lab.dispatch(To::A, &|lab, _| lab.check.history.show_example(&mut lab.workspace.out)));
    let (mut lab, html) = picture(lab, "history");
    assert!(html.contains("Checking example.jsonl"));
    workers.all(&mut lab);
    let (mut lab, html) = picture(lab, "history");
    let verdicts: Vec<_> =
        values(&html, "data-verdict").into_iter().zip(values(&html, "data-state")).collect();
    assert_eq!(verdicts[0], ("linearizable", "broken"));
    assert!(verdicts.contains(&("causal", "holds")));
    let drawn = html.split_once("aria-label=\"Operations\"").expect("they are drawn").1;
    let bars: Vec<&str> = drawn.split("<g ").skip(1).collect();
    let lit: Vec<&&str> = bars.iter().filter(|bar| bar.contains("data-lit=\"true\"")).collect();
    for read in ["read x: old", "read x: new"] {
        assert!(lit.iter().any(|bar| bar.contains(read)), "{lit:?}");
    }
    let number = |text: &str| text.parse::<f64>().expect("a number");
    let width = number(values(drawn, "width")[0]);
    for bar in &bars {
        let (from, length) = (number(values(bar, " x")[0]), number(values(bar, "width")[0]));
        assert!(length > 0.0 && from + length <= width);
    }
    assert!(html.contains(">x: old</text>"), "a short bar has a short text");
    assert!(html.contains("<option value=\"x\">") && html.contains("<option value=\"y\">"));
    lab.check.history.choose_key("y".to_owned());
    let (mut lab, html) = picture(lab, "history");
    assert_eq!(values(html.split_once("aria-label=\"Operations\"").unwrap().1, "data-lit").len(), 2);
    // An invalid file is explained, and the previous file's results go away.
    workers.take(lab.dispatch(To::A, &|lab, _| {
        lab.check.history.open_file(&mut lab.workspace.out, "wrong.txt", Ok("hello".to_owned()));
    }));
    workers.all(&mut lab);
    let html = picture(lab, "history").1;
    assert!(html.contains("wrong.txt: line 1: expected a history"));
    assert!(!html.contains("example.jsonl") && !html.contains("Checking") && !html.contains("data-verdict"));
}

#[test]
fn the_proof_is_drawn_with_its_labels_wherever_it_is_in_a_long_history() {
    let mut rows = vec!["a,write,balance,100".to_owned(), "a,write,balance,50".to_owned()];
    rows.extend((0..2_300).map(|value| format!("b,write,other,{}", 1_000 + value)));
    rows.push("c,read,balance,100".to_owned());
    let rows: Vec<String> =
        (0..).zip(rows).map(|(at, row)| format!("{},{},{row}", 3 * at, 3 * at + 1)).collect();
    let html = dropped("a.csv", &format!("start,end,client,op,key,value\n{}", rows.join("\n")));
    let (proof, all) = html.split_once("aria-label=\"Operations\"").unwrap();
    for (picture, count) in [(proof, 3..=3), (all, 60..=120)] {
        let bars: Vec<&str> = picture.split("<g ").filter(|bar| bar.contains("data-lit")).collect();
        let lit = bars.iter().filter(|bar| bar.contains("data-lit=\"true\""));
        let labels: Vec<&str> =
            lit.map(|bar| bar.split_once("</text>").unwrap().0.rsplit('>').next().unwrap()).collect();
        assert_eq!(labels, ["balance = 100", "balance = 50", "balance: 100"]);
        assert!(count.contains(&bars.len()), "{}", bars.len());
        assert!(bars.iter().all(|bar| values(bar, "width")[0].parse::<f64>().unwrap() > 70.0));
    }
    assert!(html.contains("of 2,303 operations are drawn") && html.contains("red outline"));
}

#[test]
fn a_table_with_unknown_columns_asks_which_is_which() {
    let table = "who,from,until,op,key,value\nada,1,2,write,x,3\nbo,3,4,read,x,4\n";
    let (mut lab, mut workers) = (page("#/history"), TestWorkers::default());
    workers.take(lab.dispatch(To::A, &|lab, _| {
        lab.check.history.open_file(&mut lab.workspace.out, "shop.csv", Ok(table.to_owned()));
    }));
    workers.all(&mut lab);
    let (mut lab, html) = picture(lab, "history");
    assert!(html.contains("What does each column of shop.csv contain?") && !html.contains("Checking"));
    let chosen = |html: &str, name: &str| {
        let field = html.split_once(&format!("data-control=\"column-{name}\"")).expect("it is asked for").1;
        let field = field.split_once("</select>").expect("a list").0;
        assert!(["who", "from", "until"].iter().all(|name| field.contains(&format!(">{name}<"))));
        let option =
            field.split("<option ").find(|option| option.contains("selected")).expect("one is chosen");
        option.split_once('>').expect("it has words").1.split('<').next().unwrap_or_default().to_owned()
    };
    assert_eq!(chosen(&html, "op"), "op");
    assert_eq!(chosen(&html, "client"), "choose a column");
    assert_eq!(chosen(&html, "found"), "no column");
    let asked = lab.check.history.unclear().expect("it is asked");
    assert_eq!(asked.chosen(), None);
    let places = [("client", 0), ("start", 1), ("end", 2)].map(|(name, column)| {
        (asked.sought.iter().position(|sought| sought.name == name).expect("it is sought"), column)
    });
    for (place, column) in places {
        lab.check.history.choose_column(place, Some(column));
    }
    workers.take(lab.dispatch(To::A, &|lab, _| lab.check.history.check_table(&mut lab.workspace.out)));
    workers.all(&mut lab);
    let html = picture(lab, "history").1;
    assert_eq!(values(&html, "data-state")[0], "broken");
    assert!(html.contains("2 operations by 2 sessions on 1 key") && !html.contains("each column"));
}

#[test]
fn a_file_that_is_too_large_is_sent_to_the_command_line() {
    let mut lab = page("#/history");
    assert!(lab.check.history.accepts_file("small.edn", FILE_BYTES as f64));
    assert!(!lab.check.history.accepts_file("long.edn", FILE_BYTES as f64 + 1.0));
    let html = picture(lab, "history").1;
    assert!(html.contains("Use the command line: netsplit check long.edn"), "{html}");
}

fn dropped(name: &str, text: &str) -> String {
    let (mut lab, mut workers) = (page("#/history"), TestWorkers::default());
    workers.take(lab.dispatch(To::A, &|lab, _| {
        lab.check.history.open_file(&mut lab.workspace.out, name, Ok(text.to_owned()));
    }));
    workers.all(&mut lab);
    picture(lab, "history").1
}

#[test]
fn an_exercise_without_times_is_checked_by_the_models_that_need_none() {
    for (name, text) in [("a.txt", "A: W(x)1\nB: R(x)1"), ("a.csv", "client,op,value\nA,write,1\nB,read,1\n")]
    {
        let html = dropped(name, text);
        let verdicts: Vec<_> =
            values(&html, "data-verdict").into_iter().zip(values(&html, "data-state")).collect();
        assert!(
            verdicts.contains(&("linearizable", "unknown")) && verdicts.contains(&("sequential", "holds"))
        );
        assert!(html.contains("Undecided") && !html.contains("Violated"), "{html}");
        assert!(html.contains("has no times") && !html.contains("class=\"point\""), "{html}");
    }
}

#[test]
fn final_reads_that_disagree_violate_convergence() {
    let html = dropped(
        "history.edn",
        "{:process 0 :type :invoke :f :add :value 3} {:process 0 :type :ok :f :add :value 3}
         {:process 0 :type :invoke :f :read :final? true} {:process 0 :type :ok :f :read :value 0}
         {:process 1 :type :invoke :f :read :final? true} {:process 1 :type :ok :f :read :value 3}",
    );
    let verdicts: Vec<_> =
        values(&html, "data-verdict").into_iter().zip(values(&html, "data-state")).collect();
    assert!(verdicts.contains(&("converges", "broken")) && verdicts.contains(&("no-lost-writes", "broken")));
    assert!(html.contains("final read x: 0"), "{html}");
}

#[test]
fn several_files_are_one_history_and_an_ambiguous_field_is_asked_for() {
    let files = [
        ("a.json", r#"{"client":1,"thread":7,"op":"set","value":5,"start":1,"end":2}"#),
        ("b.json", r#"{"client":2,"thread":7,"op":"get","reply":5,"start":3,"end":4}"#),
    ]
    .map(|(name, text)| (name.to_owned(), text.to_owned()));
    let (mut lab, mut workers) = (page("#/history"), TestWorkers::default());
    workers.take(lab.dispatch(To::A, &|lab, _| {
        lab.check.history.open_files(&mut lab.workspace.out, Ok(files.to_vec()));
    }));
    workers.all(&mut lab);
    let (mut lab, html) = picture(lab, "history");
    assert!(html.contains("Client (one of `client`, `thread`)"), "{html}");
    lab.check.history.choose_column(0, Some(0));
    workers.take(lab.dispatch(To::A, &|lab, _| lab.check.history.check_table(&mut lab.workspace.out)));
    workers.all(&mut lab);
    let html = picture(lab, "history").1;
    assert!(html.contains("a.json, b.json") && html.contains("2 operations by 2 sessions"), "{html}");
    assert!(!html.contains("Violated") && html.contains("because no client wrote twice"), "{html}");
}

/// Opens a file, and checks it again after `change`. Returns the page before and after.
fn with_options(text: &str, change: fn(&mut Options)) -> [String; 2] {
    let (mut lab, mut workers) = (page("#/history"), TestWorkers::default());
    workers.take(lab.dispatch(To::A, &|lab, _| {
        lab.check.history.open_file(&mut lab.workspace.out, "a.csv", Ok(text.to_owned()));
    }));
    workers.all(&mut lab);
    let (mut lab, before) = picture(lab, "history");
    change(&mut lab.check.history.options);
    workers.take(lab.dispatch(To::A, &|lab, _| lab.check.history.check(&mut lab.workspace.out)));
    workers.all(&mut lab);
    [before, picture(lab, "history").1]
}

fn state_of<'a>(html: &'a str, model: &str) -> &'a str {
    let mut verdicts = values(html, "data-verdict").into_iter().zip(values(html, "data-state"));
    verdicts.find(|(name, _)| *name == model).expect("it is checked").1
}

#[test]
fn the_option_that_a_result_names_is_offered_and_settles_it() {
    type Case = (&'static str, &'static str, &'static str, fn(&mut Options), &'static str);
    let cases: [Case; 5] = [
        (
            "outcomes",
            "client,start,end,op,value,status\na,1,2,write,5,adrift\nb,3,4,read,5,ok\n",
            "linearizable",
            |all| all.outcomes = "failed=adrift".to_owned(),
            "broken",
        ),
        (
            "errors",
            "client,start,end,op,value,status,error\na,1,2,write,5,failed,shard moved\nb,3,4,read,5,ok,\n",
            "linearizable",
            |all| all.errors = "failed".to_owned(),
            "broken",
        ),
        (
            "columns",
            "client,start,end,op,value,committed\na,1,2,write,5,false\nb,3,4,read,,true\n",
            "linearizable",
            |all| all.columns = "result=committed".to_owned(),
            "holds",
        ),
        (
            "no-value",
            "client,start,end,op,value\nb,1,2,read,VACANT\na,3,4,write,5\n",
            "linearizable",
            |all| all.no_value = "VACANT".to_owned(),
            "holds",
        ),
        (
            "time-unit",
            "client,start,end,op,value\na,10,20,write,1\na,30,40,write,2\nb,900,910,read,1\n",
            "bounded-staleness",
            |all| all.time_unit = "s".to_owned(),
            "broken",
        ),
    ];
    for (flag, text, model, change, settled) in cases {
        let [before, after] = with_options(text, change);
        assert_eq!((state_of(&before, model), state_of(&after, model)), ("unknown", settled), "{flag}");
        if model == "linearizable" {
            assert!(before.contains(&format!("`--{flag} ")), "{before}");
            assert!(before.contains(&format!(">--{flag}</code>")), "{flag}");
        }
    }
}

#[test]
fn a_bad_budget_is_explained() {
    let [before, after] =
        with_options("client,start,end,op,value\na,1,2,write,5\n", |all| all.budget = "lots".to_owned());
    assert!(!before.contains("history-budget"), "no message asks for an option");
    assert!(after.contains("`--budget` is `lots`") && after.contains("history-budget"), "{after}");
}

#[test]
fn a_duration_can_be_chosen_and_the_next_history_forgets_the_columns() {
    let (mut lab, mut workers) = (page("#/history"), TestWorkers::default());
    let mut open = |lab: &mut netsplit_lab::shell::Lab, name: &str, text: &str| {
        workers.take(lab.dispatch(To::A, &|lab, _| {
            lab.check.history.open_file(&mut lab.workspace.out, name, Ok(text.to_owned()));
        }));
        workers.all(lab);
    };
    let table = "client,start,waited_for,op,value\na,1,9,write,5\nb,3,1,read,\n";
    lab.check.history.options.columns = "phase=none".to_owned();
    open(&mut lab, "a.csv", table);
    let sought = &lab.check.history.unclear().expect("the end is missing").sought;
    let duration = sought.iter().position(|one| one.name == "duration").expect("it is offered");
    lab.check.history.choose_column(duration, Some(2));
    lab.dispatch(To::A, &|lab, _| lab.check.history.check_table(&mut lab.workspace.out));
    let columns = &lab.check.history.options.columns;
    assert!(columns.contains("duration=waited_for") && columns.ends_with("phase=none"), "{columns}");
    open(&mut lab, "a.csv", table);
    assert_eq!(lab.check.history.opened().expect("the same file keeps its options").operations, 2);
    open(&mut lab, "b.csv", "client,start,end,op,value\na,1,2,write,5\n");
    assert_eq!(lab.check.history.opened().map(|opened| opened.name.as_str()), Some("b.csv"));
    assert_eq!(lab.check.history.options.columns, "");
}

#[test]
fn a_history_that_only_its_clients_own_orders_break_has_no_linearization_points() {
    let rows = ["a,5,5,write,x,1", "a,5,5,read,x,", "b,5,5,write,y,1", "b,5,5,read,y,1"];
    for rows in [rows, [rows[2], rows[3], rows[0], rows[1]]] {
        let html = dropped("a.csv", &format!("client,start,end,op,key,value\n{}\n", rows.join("\n")));
        assert_eq!(state_of(&html, "linearizable"), "broken");
        assert!(!html.contains("class=\"point\""));
    }
}
