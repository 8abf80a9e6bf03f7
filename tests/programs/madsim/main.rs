//! The paced Raft benchmark on madsim: five nodes, and a write every 10 ms. Prints how many millions of messages it delivered
//! per second of processor time, and how many there are in a simulated minute.
//!
//! It has only Raft's usual path: a fixed leader, heartbeats, and election timers that never go off. It keeps no data, no
//! record and no hash. So madsim has less to do for a message than Netsplit has.

use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use madsim::net::Endpoint;
use madsim::runtime::Runtime;
use madsim::time::{sleep, timeout};

const NODES: u8 = 5;
const CLIENT: u8 = NODES;
const LEADER: u8 = 0;

static DELIVERED: AtomicU64 = AtomicU64::new(0);

#[derive(Clone, Copy)]
enum Message {
    Write,
    Written,
    /// The leader's log goes this far.
    Append(u64),
    Appended(u8, u64),
}

fn address(of: u8) -> SocketAddr {
    ([10, 0, 0, of + 1], 1).into()
}

async fn send(from: &Endpoint, to: u8, message: Message) {
    from.send_to_raw(address(to), 0, Box::new(message)).await.expect("the network is whole");
}

async fn receive(at: &Endpoint) -> Message {
    let (message, _) = at.recv_from_raw(0).await.expect("the network is whole");
    DELIVERED.fetch_add(1, Ordering::Relaxed);
    *message.downcast().expect("nothing else is sent")
}

fn repeat(every_ms: u64, from: Arc<Endpoint>, to: std::ops::Range<u8>, message: Message) {
    madsim::task::spawn(async move {
        loop {
            sleep(Duration::from_millis(every_ms)).await;
            for to in to.clone() {
                send(&from, to, message).await;
            }
        }
    });
}

async fn lead(own: Arc<Endpoint>) {
    repeat(50, Arc::clone(&own), 1..NODES, Message::Append(0));
    let (mut matched, mut committed) = ([0; NODES as usize], 0);
    loop {
        if let Message::Appended(from, index) = receive(&own).await {
            matched[usize::from(from)] = index.max(matched[usize::from(from)]);
            while matched.iter().filter(|index| **index > committed).count() > matched.len() / 2 {
                committed += 1;
                send(&own, CLIENT, Message::Written).await;
            }
        } else {
            matched[0] += 1;
            for follower in 1..NODES {
                send(&own, follower, Message::Append(matched[0])).await;
            }
        }
    }
}

async fn be(me: u8) {
    let own = Arc::new(Endpoint::bind(address(me)).await.expect("the address is free"));
    match me {
        LEADER => lead(own).await,
        CLIENT => {
            repeat(10, Arc::clone(&own), LEADER..LEADER + 1, Message::Write);
            loop {
                receive(&own).await;
            }
        }
        _ => loop {
            let heard = timeout(Duration::from_millis(150), receive(&own)).await.expect("the leader speaks");
            if let Message::Append(index) = heard {
                send(&own, LEADER, Message::Appended(me, index)).await;
            }
        },
    }
}

fn minute() -> u64 {
    let runtime = Runtime::with_seed_and_config(1, madsim::Config::default());
    for me in 0..=CLIENT {
        runtime.create_node().ip(address(me).ip()).build().spawn(be(me));
    }
    runtime.block_on(async { sleep(Duration::from_secs(60)).await });
    DELIVERED.swap(0, Ordering::Relaxed)
}

/// Of processor time. Only Linux tells it, and madsim's own clocks are simulated.
fn seconds_used() -> f64 {
    let scheduled = std::fs::read_to_string("/proc/self/schedstat").expect("this needs Linux");
    scheduled.split(' ').next().and_then(|ns| ns.parse::<f64>().ok()).expect("a number") / 1e9
}

fn main() {
    let messages = minute();
    let (start, mut all) = (seconds_used(), 0);
    while seconds_used() - start < 0.4 {
        all += minute();
    }
    println!("[{}, {messages}]", all as f64 / (seconds_used() - start) / 1e6);
}
