//! Decides whether a student has changed only what an assignment permits.

use netsplit_scenario::Scenario;
use netsplit_scenario::describe::units;
use netsplit_scenario::edit::parts::{Part, part_of, settled};
use netsplit_scenario::model::{Client, Coordinates, Node, Step, StepAction};
use netsplit_sim::action::Action;
use netsplit_sim::ids::NodeId;
use netsplit_sim::setup::Position;
use netsplit_texts::listed;
use serde::{Deserialize, Serialize};

use super::outage::Outage;
use super::{Terms, Trial, texts};

/// Something that students may change. Links store these by position.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Permission {
    /// Replication and sharding. Only older links have it.
    Protocol,
    /// Everything about the nodes, even their prices. Only older links have it.
    Nodes,
    Network,
    Clients,
    Faults,
    NodeCount,
    Placement,
    Hardware,
    /// The choice of protocol, and its settings.
    Replication,
    /// The protocol's settings alone.
    Settings,
    Sharding,
    /// The clients' [`RETRY_SETTINGS`].
    Retries,
}

pub const RETRY_SETTINGS: [&str; 8] = [
    "timeout_ms",
    "retries",
    "backoff_ms",
    "backoff_jitter",
    "retry_budget",
    "breaker",
    "breaker_ms",
    "hedge_ms",
];

impl Permission {
    /// The permissions that an instructor chooses from, each with its name in a level's file.
    pub const OFFERED: [(&str, Self); 10] = [
        ("node-count", Self::NodeCount),
        ("placement", Self::Placement),
        ("hardware", Self::Hardware),
        ("replication", Self::Replication),
        ("settings", Self::Settings),
        ("sharding", Self::Sharding),
        ("network", Self::Network),
        ("clients", Self::Clients),
        ("retries", Self::Retries),
        ("faults", Self::Faults),
    ];

    /// Its name in a sentence, such as “the number of nodes”.
    pub fn words(self) -> &'static str {
        texts::PERMISSIONS[self as usize]
    }

    /// The wider permission that includes this one.
    fn parent(self) -> Option<Self> {
        match self {
            Self::NodeCount | Self::Placement | Self::Hardware => Some(Self::Nodes),
            Self::Replication | Self::Sharding => Some(Self::Protocol),
            Self::Settings => Some(Self::Replication),
            Self::Retries => Some(Self::Clients),
            _ => None,
        }
    }
}

impl Terms {
    pub fn permits(&self, permission: Permission) -> bool {
        self.free.contains(&permission) || permission.parent().is_some_and(|parent| self.permits(parent))
    }

    /// Withdrawing a permission also withdraws the wider ones that include it.
    pub fn toggle(&mut self, permission: Permission) {
        let is_granted = !self.permits(permission);
        let stays = |one: &Permission| {
            if *one == permission || one.parent() == Some(permission) {
                is_granted
            } else {
                self.permits(*one) && permission.parent() != Some(*one)
            }
        };
        let all: Vec<Permission> = Permission::OFFERED.iter().map(|(_, one)| *one).filter(stays).collect();
        self.free = all.clone();
        self.free.retain(|one| one.parent().is_none_or(|parent| !all.contains(&parent)));
    }

    /// The rules besides the goals, in whole sentences.
    pub fn rules_in_words(&self, start: &Scenario) -> Vec<String> {
        let free: Vec<&str> = self.free.iter().map(|one| one.words()).collect();
        let fixed = self.fixed_nodes.iter().filter_map(|node| start.nodes.get(usize::from(*node)));
        let fixed: Vec<&str> = fixed.map(|node| node.name.as_str()).collect();
        let fails_sites = self.goals.iter().any(|goal| matches!(goal.trial, Trial::AnySite | Trial::Outage));
        let rules = [
            (self.needed() < self.goals.len()).then(|| texts::goals_needed(self.needed(), self.goals.len())),
            (!free.is_empty()).then(|| texts::you_may_change(listed(&free, "and"))),
            (!fixed.is_empty()).then(|| texts::is_fixed(listed(&fixed, "or"))),
            (fails_sites && self.site_distance_km > 0)
                .then(|| texts::sites_fail_together(units::km(self.site_distance_km.into()))),
        ];
        rules.into_iter().flatten().collect()
    }

    /// Adding a node or switching on sharding also adjusts other settings. This restores those that students may not change.
    pub fn undo_side_effects(&self, start: &Scenario, own: &mut Scenario) {
        if !self.permits(Permission::Settings) {
            own.protocol = start.protocol.clone();
        }
        if !self.permits(Permission::Clients) {
            own.keys = start.keys;
        }
        if let (Some(own), Some(start)) = (&mut own.partitioning, &start.partitioning)
            && !self.permits(Permission::Sharding)
        {
            own.parameters.clone_from(&start.parameters);
        }
        // A node that is removed and added again would otherwise count as moved.
        if !self.permits(Permission::Placement) && own.sites == start.sites {
            for (node, original) in own.nodes.iter_mut().zip(&start.nodes) {
                (node.region, node.position) = (original.region, original.position);
            }
        }
        own.clamp_counts();
    }
}

/// Returns the cluster to grade for a student's run, or the reason why the run isn't allowed.
pub fn admitted(terms: &Terms, start: &Scenario, mut run: Scenario) -> Result<Scenario, String> {
    if let Some(outage) = Outage::tested_by(terms)? {
        outage.check_nodes(&run)?;
        outage.remove_load_from(&mut run);
    }
    let own = Scenario {
        seed: start.seed,
        title: start.title.clone(),
        ..settled(run, terms.permits(Permission::Faults))
    };
    check(terms, start, &own).map(|()| own)
}

pub(super) fn check(terms: &Terms, start: &Scenario, own: &Scenario) -> Result<(), String> {
    // A script can fake the metrics that goals use, and grading it would need the JavaScript engine.
    if own.protocol.script.is_some() {
        return Err(texts::NO_SCRIPT.to_owned());
    }
    // Fewer replicas force smaller quorums, so that isn't a change of the settings.
    let mut expected = start.clone();
    if [Permission::NodeCount, Permission::Sharding].iter().any(|one| terms.free.contains(one)) {
        let mut resized = own.clone();
        terms.undo_side_effects(start, &mut resized);
        expected.protocol.parameters = resized.protocol.parameters;
        if let Some((expected, resized)) = expected.partitioning.as_mut().zip(resized.partitioning) {
            expected.parameters = resized.parameters;
        }
    }
    let mut all = Permission::OFFERED.iter().map(|(_, one)| *one).chain([Permission::Nodes]);
    if let Some(changed) = all.find(|one| !terms.permits(*one) && !is_same(*one, &expected, own)) {
        let what = if changed == Permission::Nodes { texts::PRICES } else { changed.words() };
        return Err(texts::not_allowed(what));
    }
    let mut fixed = (0..).zip(&start.nodes).filter(|(id, _)| terms.fixed_nodes.contains(id));
    if let Some((_, node)) = fixed.find(|(id, _)| !is_in_place(NodeId(*id), start, own)) {
        return Err(texts::is_fixed(&node.name));
    }
    // A flaw can make a protocol faster without changing its contract.
    if own.flaws().any(|flaw| start.flaws().all(|given| given != flaw)) {
        return Err(texts::NO_NEW_FLAW.to_owned());
    }
    // Only the move of a role is left in the script. The trials wouldn't know which site the node ends up at.
    if own.has_relocation() && !start.has_relocation() {
        return Err(texts::NO_MOVED_ROLE.to_owned());
    }
    Ok(())
}

/// Whether the student has left alone what this permission adds to the narrower ones.
fn is_same(permission: Permission, start: &Scenario, own: &Scenario) -> bool {
    let is_covered = |step: &&Step| needs(&step.action, permission);
    let mut clients = start.clients.iter().zip(&own.clients);
    let replicas = |of: &Scenario| {
        of.sites.iter().map(|site| site.replicas).filter(|count| *count > 0).collect::<Vec<_>>()
    };
    start.script.iter().filter(is_covered).eq(own.script.iter().filter(is_covered))
        && match permission {
            Permission::Replication => start.protocol.name == own.protocol.name,
            Permission::Settings => start.protocol == own.protocol && replicas(start) == replicas(own),
            Permission::Sharding => start.partitioning == own.partitioning,
            Permission::NodeCount => {
                start.nodes.len() == own.nodes.len()
                    && start.nodes.iter().zip(&own.nodes).all(|(a, b)| a.name == b.name && a.spare == b.spare)
            }
            Permission::Placement => (0..).map(NodeId).zip(&own.nodes).all(|(id, node)| {
                // An added node can be at any of the starting sites.
                match place(own, node.region) {
                    _ if id.index() < start.nodes.len() => is_in_place(id, start, own),
                    Ok(place) => start.sites.iter().any(|site| site.place == place),
                    Err(_) => true,
                }
            }),
            Permission::Hardware => {
                // An older run loses group commit as soon as it has a slow disk, which the student may have added or removed.
                let compares_flushes = start.has_flush_time() && own.has_flush_time();
                are_copies(start, own, |a, b| hardware(a) == hardware(b))
                    && (!compares_flushes || are_copies(start, own, |a, b| a.group_commit == b.group_commit))
            }
            Permission::Nodes => are_copies(start, own, |a, b| a.price.total_cmp(&b.price).is_eq()),
            Permission::Network => (start.network, &start.links) == (own.network, &own.links),
            Permission::Retries => clients.all(|(a, b)| with_retries_of(a, b) == *a),
            Permission::Clients => {
                (start.keys, start.clients.len()) == (own.keys, own.clients.len())
                    && clients.all(|(a, b)| {
                        place(start, a.region) == place(own, b.region)
                            && Client { region: b.region, ..with_retries_of(a, b) } == *b
                    })
            }
            Permission::Protocol | Permission::Faults => true,
        }
}

fn needs(step: &StepAction, permission: Permission) -> bool {
    match (step, part_of(step)) {
        (StepAction::Configure { parameters, partitioning, .. }, _) => match permission {
            Permission::Settings => !parameters.is_empty(),
            Permission::Sharding => !partitioning.is_empty(),
            _ => false,
        },
        (StepAction::Do(Action::Reshape(_)), _) => permission == Permission::Sharding,
        (_, Part::Protocol) => permission == Permission::Settings,
        (_, Part::Nodes) => permission == Permission::Placement,
        (_, Part::Network) => permission == Permission::Network,
        (_, Part::Clients) => permission == Permission::Clients,
        (_, Part::Faults) => permission == Permission::Faults,
    }
}

/// Sites are compared by location, because removing one renumbers the others. Without sites, there is only the region's number.
fn place(scenario: &Scenario, region: u16) -> Result<Coordinates, u16> {
    scenario.sites.get(usize::from(region)).map(|site| site.place).ok_or(region)
}

fn is_in_place(id: NodeId, start: &Scenario, own: &Scenario) -> bool {
    let at = |of: &Scenario| of.nodes.get(id.index()).map(|node| (place(of, node.region), node.position));
    let may_move_it = |step: &&Step| {
        part_of(&step.action) == Part::Nodes
            && (step.action.endpoints() == [id.into()] || !step.action.roles().is_empty())
    };
    at(start) == at(own) && start.script.iter().filter(may_move_it).eq(own.script.iter().filter(may_move_it))
}

/// Whether each node is like it was at the start. The lab adds a node by copying the last one.
fn are_copies(start: &Scenario, own: &Scenario, is_like: fn(&Node, &Node) -> bool) -> bool {
    let originals = start.nodes.iter().chain(start.nodes.last().into_iter().cycle());
    originals.zip(&own.nodes).all(|(original, node)| is_like(original, node))
}

fn hardware(node: &Node) -> Node {
    let (name, position) = (String::new(), Position::default());
    Node { name, position, region: 0, spare: false, price: 0.0, group_commit: true, ..*node }
}

fn with_retries_of(client: &Client, other: &Client) -> Client {
    let Client {
        timeout, retries, backoff, backoff_jitter, retry_budget, breaker, breaker_rest, hedge, ..
    } = *other;
    Client {
        timeout,
        retries,
        backoff,
        backoff_jitter,
        retry_budget,
        breaker,
        breaker_rest,
        hedge,
        ..client.clone()
    }
}
