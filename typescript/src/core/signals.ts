/**
 * Listens to abort signals. All callbacks of a signal share one listener, which is removed with the last of them:
 * applications pass one signal to thousands of calls, and Node warns of a leak at the eleventh listener.
 */

type Callback = (reason: unknown) => void;

const callbacks = new WeakMap<AbortSignal, Set<Callback>>();

/** Calls back once the signal is aborted, at once if it already is. Returns a function that stops listening. */
export function onAbort(signal: AbortSignal | undefined, callback: Callback): () => void {
  if (!signal) {
    return ignore;
  }
  if (signal.aborted) {
    callback(signal.reason);
    return ignore;
  }
  const shared = callbacks.get(signal) ?? new Set();
  if (shared.size === 0) {
    callbacks.set(signal, shared);
    signal.addEventListener("abort", dispatch);
  }
  shared.add(callback);
  return () => {
    if (shared.delete(callback) && shared.size === 0) {
      signal.removeEventListener("abort", dispatch);
    }
  };
}

/** Aborts the controller together with the signal. Returns a function that separates the two. */
export function follow(controller: AbortController, signal: AbortSignal | undefined): () => void {
  return onAbort(signal, (reason) => controller.abort(reason));
}

export function ignore(): void {}

function dispatch(this: AbortSignal): void {
  for (const callback of callbacks.get(this) ?? []) {
    callback(this.reason);
  }
}
