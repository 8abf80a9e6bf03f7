//! Lists the metrics of availability by time, of the nodes' work, and of the clients' batches.

use super::{MetricList, Tally};
use crate::metrics::availability::{downtime_per_year_s, nines};
use crate::metrics::texts;

impl Tally {
    pub(super) fn list_by_time(&self, list: &mut MetricList) {
        let by_time = self.by_time;
        let share = by_time.availability();
        list.share("availability_by_time", texts::BY_TIME, share, texts::BY_TIME_MEANS);
        // Each metric has two names, because existing consumers use both.
        for name in ["", "availability_by_time."] {
            let nines = share.and_then(nines);
            list.add(format!("{name}nines"), texts::NINES, "nines", nines, texts::NINES_MEANS);
            let (name, seconds) = (format!("{name}downtime_per_year_s"), share.map(downtime_per_year_s));
            list.add(name, texts::DOWNTIME, "s", seconds, texts::DOWNTIME_MEANS);
        }
        let failures = by_time.failures as usize;
        list.count("availability_by_time.failures", texts::OUTAGES, failures, texts::OUTAGES_MEANS);
        let [mtbf, mttr] = [by_time.mtbf_ms(), by_time.mttr_ms()];
        list.add("availability_by_time.mtbf_ms", texts::MTBF, "ms", mtbf, texts::MTBF_MEANS);
        list.add("availability_by_time.mttr_ms", texts::MTTR, "ms", mttr, texts::MTTR_MEANS);
    }

    pub(super) fn list_work(&self, list: &mut MetricList, nodes: &[String]) {
        for (node, work) in nodes.iter().zip(&self.works) {
            let busy = work.and_then(|work| work.utilisation).unwrap_or(0.0);
            let title = texts::utilisation(node);
            list.share(format!("utilisation.{node}"), title, Some(busy), texts::UTILISATION_MEANS);
            let Some(work) = work else { continue };
            let most = Some(f64::from(work.queue_max));
            let figures = [
                ("queue.{}.mean", texts::queue_mean(node), "count", work.queue_mean, texts::QUEUE_MEAN_MEANS),
                ("queue.{}.max", texts::queue_max(node), "count", most, texts::QUEUE_MAX_MEANS),
                ("waiting.{}.mean_ms", texts::wait(node), "ms", work.waited_ms, texts::WAIT_MEANS),
                ("service.{}.mean_ms", texts::service(node), "ms", work.served_ms, texts::SERVICE_MEANS),
                (
                    "response_over_service.{}",
                    texts::response(node),
                    "ratio",
                    work.response_over_service,
                    texts::RESPONSE_MEANS,
                ),
                (
                    "operations_per_busy_ms.{}",
                    texts::per_busy_ms(node),
                    "per ms",
                    work.operations_per_busy_ms,
                    texts::PER_BUSY_MS_MEANS,
                ),
            ];
            for (name, title, unit, value, meaning) in figures {
                list.add(name.replace("{}", node), title, unit, value, meaning);
            }
        }
        let Some(gathered) = self.gathered else { return };
        list.add("batch.operations_mean", texts::BATCH, "count", gathered.size(), texts::BATCH_MEANS);
        list.add("batch.wait_ms", texts::BATCH_WAIT, "ms", gathered.waited_ms(), texts::BATCH_WAIT_MEANS);
    }
}
