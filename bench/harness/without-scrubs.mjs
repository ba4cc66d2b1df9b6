// A server scrubs its files in the minutes after its first start, and then not again for a day. That work is no part of idleness.
import { setTimeout as sleep } from 'node:timers/promises';

const METRIC = 'grevy_storage_scrub_completed_timestamp_seconds{';
const SCRAPE_PERIOD_MS = 5_000;
/** The scrub of a checkpoint is short, and begins only after ten minutes. It is avoided instead of awaited. */
const isAwaited = (line) => !line.includes('store="checkpoint"');

async function completions(managementAddresses) {
  const ofBroker = async (address) => {
    const response = await fetch(`http://${address}/actuator/prometheus`);
    if (!response.ok) throw new Error(`The metrics respond with ${response.status}`);
    return (await response.text()).split('\n').filter((line) => line.startsWith(METRIC));
  };
  return (await Promise.all(managementAddresses.map(ofBroker))).flat();
}

/**
 * Measures once the first scrubs have ended, and again if another one has ended meanwhile. With AWAIT_SCRUBS=false, the
 * server is measured at once.
 */
export async function withoutScrubs(managementAddresses, measure) {
  if (process.env.AWAIT_SCRUBS === 'false') return measure();
  for (;;) {
    const before = await completions(managementAddresses);
    if (before.filter(isAwaited).some((line) => line.endsWith(' 0'))) {
      await sleep(SCRAPE_PERIOD_MS);
      continue;
    }
    const figures = await measure();
    if (String(await completions(managementAddresses)) === String(before)) return figures;
  }
}
