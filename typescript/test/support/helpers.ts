/** Helpers that work on every runtime. */

const PATIENCE_MS = 60_000;

export function sleep(milliseconds: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, milliseconds));
}

/** Polls until the condition holds. */
export async function eventually(condition: () => unknown): Promise<void> {
  const deadline = performance.now() + PATIENCE_MS;
  while (!(await condition())) {
    if (performance.now() > deadline) {
      throw new Error(`still false: ${condition.toString()}`);
    }
    await sleep(10);
  }
}

export async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const list = [];
  for await (const item of items) {
    list.push(item);
  }
  return list;
}

export function aborted(signal: AbortSignal): Promise<unknown> {
  return new Promise((resolve) => (signal.aborted ? resolve(undefined) : signal.addEventListener("abort", resolve)));
}
