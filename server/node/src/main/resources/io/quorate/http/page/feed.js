// The leader's live statistics. Reconnects until they arrive.

const RETRY_MS = 400;
const SILENCE_MS = 1500;

/** Keeps a stream open only while the page is visible, because browsers limit connections per host. */
export function whileVisible(open) {
  let source = null;
  const update = () => {
    if (document.hidden) {
      source?.close();
      source = null;
    } else {
      source ??= open();
    }
  };
  document.addEventListener('visibilitychange', update);
  update();
}

/**
 * @param {(figures: object) => void} arrived
 * @param {() => void} missing called repeatedly while no figures arrive
 */
export function follow(arrived, missing) {
  let last = performance.now();
  let tried = last;
  let source = null;
  function open() {
    source?.close();
    tried = performance.now();
    source = new EventSource('v1/figures');
    source.onmessage = event => {
      last = performance.now();
      arrived(JSON.parse(event.data));
    };
    source.onerror = () => source.close();
  }
  setInterval(() => {
    const now = performance.now();
    if (document.hidden) {
      source?.close();
      last = now;
      return;
    }
    const closed = !source || source.readyState === EventSource.CLOSED;
    // A partitioned leader goes silent without closing the stream.
    if (now - tried > (closed ? RETRY_MS : 2 * SILENCE_MS) && (closed || now - last > SILENCE_MS)) open();
    if (now - last > SILENCE_MS) missing();
  }, 250);
  open();
}
