//! Prepares the lab for every Copy, Share and Save, and does the copying that involves more than one feature.

use super::{Lab, texts};
use crate::state::page::effect::Effect;
use crate::state::page::outbox::Tone;
use crate::state::run::side::Side;
use crate::teach::assignments::cluster_choice::Cluster;

impl Lab {
    /// Updates everything that would follow the last edit only in the next frame. If that edit isn't in the lab, it says so and
    /// returns false. `has_time` limits the replay of an edited run, which a link doesn't need but a picture does.
    pub fn prepare_to_hand_out(
        &mut self,
        has_invalid_field: bool,
        has_time: &mut dyn FnMut() -> bool,
    ) -> bool {
        let out = &mut self.workspace.out;
        out.dismiss(&|notice| [texts::FIELD_IS_INVALID, texts::EDIT_WAS_REFUSED].contains(&&*notice.text));
        self.teach.share.forget_copy(out);
        self.teach.present.forget_copy();
        if out.take_entry_refusal() || has_invalid_field {
            out.notify(
                Tone::Bad,
                if has_invalid_field { texts::FIELD_IS_INVALID } else { texts::EDIT_WAS_REFUSED },
            );
            return false;
        }
        self.tick_features(0.0, has_time);
        if let Some(tools) = self.teaching_tools {
            (tools.update_share_card)(self);
        }
        true
    }

    /// Performs an action that may hand out the assignment that is being set up. If the map differs from the starting cluster,
    /// the action waits for [`Self::choose_cluster`].
    pub fn with_chosen_cluster(&mut self, action: impl FnOnce(&mut Self) + 'static) {
        if self.teaching_tools.is_some_and(|tools| (tools.ask_for_cluster)(self)) {
            self.awaits_cluster = Some(Box::new(action));
        } else {
            action(self);
        }
    }

    pub fn choose_cluster(&mut self, cluster: Cluster) {
        let is_chosen = self.teach.assignments.choose_cluster(&mut self.workspace, cluster);
        if let Some(action) = self.awaits_cluster.take().filter(|_| is_chosen) {
            self.deliver_events();
            self.teach.share.update(&self.workspace);
            action(self);
        }
    }

    /// Opens the Share card, and copies its link.
    pub fn share(&mut self) {
        self.with_chosen_cluster(|lab| lab.teach.share.open(&mut lab.workspace));
    }

    pub fn copy_shared_link(&mut self) {
        self.with_chosen_cluster(|lab| lab.teach.share.copy_link(&mut lab.workspace));
    }

    pub fn copy_link_for_students(&mut self) {
        self.with_chosen_cluster(|lab| {
            lab.workspace.out.push(Effect::Copy(lab.teach.assignments.link_for_students(lab.page())));
        });
    }

    pub fn copy_snippet(&mut self, side: Side) {
        self.workspace.out.extend(self.snippet(side).map(Effect::Copy));
    }

    /// The browser reports whether it has copied this text.
    pub fn report_copy(&mut self, text: &str, has_copied: bool) {
        if !self.teach.present.report_copy(text, has_copied) {
            let is_snippet = self.snippet(Side::A).is_some_and(|snippet| snippet == text);
            self.teach.share.report_copy(&mut self.workspace, is_snippet, has_copied);
        }
    }
}
