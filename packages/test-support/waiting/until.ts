// Waiting for what a server or a worker does in its own time.
const TIMEOUT_MS = 25_000;

/** @throws Error with the subject, or else the condition's source, if the condition does not come to hold */
export async function until(
  condition: () => boolean | Promise<boolean>,
  subject = String(condition),
): Promise<void> {
  const endMs = performance.now() + TIMEOUT_MS;
  while (!(await condition())) {
    if (performance.now() > endMs) throw new Error(`This did not happen: ${subject}`);
    await new Promise((resolve) => setTimeout(resolve, 5));
  }
}

/** A promise that the test resolves. */
export class Gate {
  open: () => void = () => undefined;
  readonly opened = new Promise<void>((resolve) => (this.open = resolve));
}
