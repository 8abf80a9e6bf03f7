//! A protocol's profile: the data that the lab and the command line need to present it, such as its menu entries and its
//! glossary. None of it changes how the protocol behaves.
//!
//! It is separate from [`About`](netsplit_sim::protocol::About) because every page that runs a protocol links its `About`,
//! and the start page and the scenes page must not download the lab's texts.

pub mod alternatives;
pub mod recovery;

use netsplit_sim::protocol::Promise;

/// Each protocol declares one, as `profile::PROFILE` in its folder. Look it up with [`crate::Entry::profile`].
#[derive(Debug)]
pub struct Profile {
    /// The entry of the site's glossary that the protocol's title links to.
    pub term: Option<&'static str>,
    /// The id of the parameter that limits how many nodes store each key. Without one, the lab counts every node as a replica.
    pub replication_factor: Option<&'static str>,
    /// Choices that, unless they have their first value, count a quorum at each site instead of among all nodes.
    pub quorum_scopes: &'static [&'static str],
    /// Protocols with a lower rank come first in the lab's replication menu.
    pub menu_rank: u8,
    /// The lab names a run after the first preset that matches its parameters, so the last preset must match every run.
    pub presets: &'static [Preset],
    /// Choices, as parameter id and choice id, that selecting a preset resets to the default before it applies its own values.
    pub reset_by_presets: &'static [(&'static str, &'static str)],
    /// Choices, as parameter id and choice id, that the lab makes when it switches to this protocol. They can't be defaults,
    /// because stored links rely on those.
    pub lab_choices: &'static [(&'static str, &'static str)],
    /// The ids of the parameters that imitate details of real systems. The lab lists them under “More”.
    pub advanced_parameters: &'static [&'static str],
    /// Pairs of ids. The first parameter matters only while the second one has left its first choice, so until then it is under “More” too.
    pub dependent_parameters: &'static [(&'static str, &'static str)],
    /// Choices, as parameter id and choice id, with which the controller changes the group's members
    /// ([`crate::supervision`]). A parameter can't change between them and its other choices during a run.
    pub controller_choices: &'static [(&'static str, &'static str)],
    /// Choices, as parameter id and choice id, with which clients carry a session token. Switching to or from one during a run
    /// ends the session guarantees.
    pub session_choices: &'static [(&'static str, &'static str)],
    /// The one of [`Self::controller_choices`] that a scenario file implies by removing a node, unless it sets that parameter.
    pub choice_for_removal: Option<(&'static str, &'static str)>,
    /// The terms that the lab's glossary panel adds for this protocol, each with its definition. `[term]` and `[term](name)`
    /// link to the full glossary.
    pub glossary: &'static [(&'static str, &'static str)],
    /// The published message counts that `netsplit messages` compares with its measurements.
    pub write_costs: &'static [WriteCost],
    /// Protocols with a lower rank come first in the table of `netsplit messages`.
    pub cost_rank: u8,
    /// Time parameters that must grow with distance, each as a multiple of the longest one-way delay between two sites.
    pub scaled_timeouts: &'static [(&'static str, u64)],
    /// Choices, as parameter id and choice id, that suit a cluster with several sites better than the defaults.
    pub wide_area_choices: &'static [(&'static str, &'static str)],
    pub coordinator: Coordinator,
    /// The timers that a space-time diagram draws, by name.
    pub drawn_timers: &'static [&'static str],
    /// The notes with which an election begins and ends, by name.
    pub election_notes: Option<[&'static str; 2]>,
    /// The note with which a node refuses a change of its members, by name.
    pub refusal_note: Option<&'static str>,
    /// How long an acknowledged write normally waits for a timer before every replica shows it, as a time parameter and a
    /// multiple of it. The lab doesn't report a replica as lagging before then.
    pub propagation_delay: Option<(&'static str, u64)>,
    /// Whether replicas merge each other's states. Then a write also reaches a replica through third nodes, and a counter's
    /// version doesn't say which additions it includes.
    pub merges_states: bool,
    pub purpose: Purpose,
    /// The kinds of message that take a write to another replica, by name. The usual one comes first. The lab offers
    /// “Delay replication” only if there are any.
    pub replication_messages: &'static [&'static str],
    pub recovery: recovery::Recovery,
    /// The changes of settings that the lab may offer while a key is watched, the cheapest first.
    pub alternatives: &'static [alternatives::Alternative],
    /// Its deliberate flaws, in the order of the choices of the parameter `flaw`.
    pub flaws: &'static [crate::flaws::Description],
}

/// Returns the value of a parameter, given its id.
pub type ParameterLookup<'a> = &'a dyn Fn(&str) -> usize;

impl Profile {
    /// The defaults for a new protocol. Only `presets` has to be filled in.
    pub const DEFAULT: Self = Self {
        term: None,
        replication_factor: None,
        quorum_scopes: &[],
        menu_rank: u8::MAX,
        presets: &[],
        reset_by_presets: &[],
        lab_choices: &[],
        advanced_parameters: &[],
        dependent_parameters: &[],
        controller_choices: &[],
        session_choices: &[],
        choice_for_removal: None,
        glossary: &[],
        write_costs: &[],
        cost_rank: u8::MAX,
        scaled_timeouts: &[],
        wide_area_choices: &[],
        coordinator: Coordinator::AnyReplica,
        drawn_timers: &[],
        election_notes: None,
        refusal_note: None,
        propagation_delay: None,
        merges_states: false,
        purpose: Purpose::Store,
        replication_messages: &[],
        recovery: recovery::Recovery::NONE,
        alternatives: &[],
        flaws: &[],
    };
}

/// The problem that a protocol solves. It determines the protocol's additional results and the lab's meters.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Purpose {
    /// It stores values that clients read and overwrite.
    Store,
    /// It delivers each write to every node.
    Broadcast,
    /// It chooses one value for each key, and refuses later writes.
    Consensus,
    /// It lets one node at a time write to a store.
    Lock,
}

impl Purpose {
    /// The properties that are checked from the protocol's milestones, the most important first.
    pub fn properties(self) -> &'static [Promise] {
        match self {
            Self::Store => &[],
            Self::Broadcast => &[
                Promise::DeliveryOrder,
                Promise::ClockCondition,
                Promise::ConsistentSnapshot,
                Promise::NoRetraction,
            ],
            Self::Consensus => &[Promise::Agreement],
            Self::Lock => &[Promise::Fencing, Promise::MutualExclusion],
        }
    }
}

/// An entry of the lab's replication menu: parameter values that are known by a name, such as synchronous replication.
#[derive(Debug)]
pub struct Preset {
    /// The value of `data-choice` in the menu. It is unique across all protocols.
    pub id: &'static str,
    /// The phrase in the lab's headline.
    pub phrase: &'static str,
    /// Replaces `phrase` with one that has the current values. The second argument is the number of replicas of a key.
    pub phrase_with_values: fn(ParameterLookup<'_>, usize) -> Option<String>,
    /// One or two sentences, shown below the phrase in the menu.
    pub explanation: &'static str,
    /// The closest real system.
    pub system: &'static str,
    /// Values by parameter id. Other parameters keep their values.
    pub settings: &'static [(&'static str, PresetValue)],
    /// The choices that the real system makes, as parameter id and choice id. Unlike [`Self::settings`], a run doesn't need them
    /// to have this preset's name.
    pub usual_choices: &'static [(&'static str, &'static str)],
    /// Whether the lab presents every node as a leader. The nodes themselves don't claim to lead, because several that do
    /// would be a split brain.
    pub is_multi_leader: bool,
    /// Whether it changes the kind of data. It then needs other requests, so it is no alternative to a register's mode.
    pub is_data_type: bool,
    /// Its place in the table of all modes, which goes from the strongest guarantees to the weakest. `None` leaves it out.
    pub comparison_rank: Option<u8>,
    pub offered: Offered,
    /// The fewest replicas of a shard with which the preset is useful. For example, a majority of two survives no failure.
    pub min_replicas: u16,
}

impl Preset {
    /// The defaults for a new preset. Its id and its three texts have to be filled in.
    pub const DEFAULT: Self = Self {
        id: "",
        phrase: "",
        phrase_with_values: |_, _| None,
        explanation: "",
        system: "",
        settings: &[],
        usual_choices: &[],
        is_multi_leader: false,
        is_data_type: false,
        comparison_rank: None,
        offered: Offered::Always,
        min_replicas: 2,
    };
}

/// A parameter's value in a cluster of any size.
#[derive(Clone, Copy, Debug)]
pub enum PresetValue {
    /// A count, or the index of a choice.
    Exactly(u64),
    /// A choice, by its id.
    Choice(&'static str),
    /// The highest value that the parameter allows.
    Max,
    /// A majority of a key's replicas, which may be fewer than the nodes.
    Majority,
}

/// When the menu lists a preset.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Offered {
    Always,
    /// Only in a cluster of three or more nodes.
    FromThreeNodes,
    /// Only in a cluster in which a site has several nodes.
    WithSites,
    /// The preset only names a run that already has its settings, unless the menu would otherwise lack its protocol.
    Never,
}

/// The endpoint that collects the acknowledgements of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Coordinator {
    /// The replica that the client contacts.
    AnyReplica,
    /// A leader that the nodes elect.
    ElectedLeader,
    /// A primary, which a backup can replace in a failover.
    Primary,
    /// The single node that holds all data.
    OnlyReplica,
    /// The node that stores the key.
    KeyOwner,
    /// The client, which contacts every replica itself.
    Client,
    /// The first node of a chain. A write passes through every node, and the last one responds.
    Head,
    /// The node that holds a lock. A write first waits for the other holders.
    LockHolder,
}

impl Coordinator {
    /// Whether the same node coordinates every request.
    pub(crate) const fn is_one_node(&self) -> bool {
        match self {
            Self::ElectedLeader | Self::Primary | Self::OnlyReplica | Self::Head => true,
            Self::AnyReplica | Self::KeyOwner | Self::Client | Self::LockHolder => false,
        }
    }
}

/// The published number of messages per committed write, for one configuration of a protocol.
#[derive(Clone, Copy, Debug)]
pub struct WriteCost {
    /// The name of the configuration.
    pub title: &'static str,
    /// The parameters that differ from their defaults.
    pub parameters: &'static [(&'static str, CostValue)],
    pub counted: Counted,
    /// The formula for n nodes, as text.
    pub formula: &'static str,
    /// The same formula as a function of n.
    pub expected: fn(u64) -> u64,
    /// The paper or book that gives the formula.
    pub source: &'static str,
}

/// A parameter's value in a [`WriteCost`].
#[derive(Clone, Copy, Debug)]
pub enum CostValue {
    Choice(&'static str),
    /// A function of the number of nodes.
    Count(fn(u64) -> u64),
}

/// The messages that a formula includes. Papers differ in this.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counted {
    /// Messages between nodes.
    Nodes,
    /// Messages between nodes, and the client's request.
    Request,
    /// Messages between nodes, the client's request and the response.
    Client,
}
