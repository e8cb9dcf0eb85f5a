/**
 * Detects whether the application has replaced the global `fetch`, or has given it a proxy or a dispatcher. No runtime
 * has an API for that. Whatever is not recognized counts as customized, which only costs speed.
 */

// Where undici, which is Node's `fetch`, keeps the global dispatcher: before its version 8, and since.
const DISPATCHER_1 = Symbol.for("undici.globalDispatcher.1");
const DISPATCHER_2 = Symbol.for("undici.globalDispatcher.2");

const PROXY_VARIABLES = ["HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY", "http_proxy", "https_proxy", "all_proxy"];

/** Text that the source of the built-in `fetch` contains, in one version or another. */
const SOURCES_IN_NODE = ["internal/deps/undici", "lazyUndici()"];
const SOURCES_IN_DENO = ["lazyFetch()"];

interface Globals {
  readonly fetch?: unknown;
  readonly [DISPATCHER_1]?: object;
  readonly [DISPATCHER_2]?: object;
  readonly Deno?: { readonly permissions: { querySync?(permission: object): { readonly state: string } } };
}

const globals = globalThis as Globals;

export class GlobalFetch {
  readonly #mayUseProxy = mayUseProxyVariables();
  #fetch: unknown;
  #dispatcher1: object | undefined;
  #dispatcher2: object | undefined;
  /** The result for the three fields above. */
  #isCustomized = false;

  /** Is checked for each request, because a test may replace `fetch` long after the client was created. */
  get isCustomized(): boolean {
    const { fetch, [DISPATCHER_1]: dispatcher1, [DISPATCHER_2]: dispatcher2 } = globals;
    if (fetch !== this.#fetch || dispatcher1 !== this.#dispatcher1 || dispatcher2 !== this.#dispatcher2) {
      this.#fetch = fetch;
      this.#dispatcher1 = dispatcher1;
      this.#dispatcher2 = dispatcher2;
      const isAlias = dispatcher2 !== undefined && dispatcher1?.constructor?.name === "Dispatcher1Wrapper";
      const hasDefaults = isDefaultDispatcher(dispatcher2) && (isAlias || isDefaultDispatcher(dispatcher1));
      this.#isCustomized = typeof fetch === "function" && (this.#mayUseProxy || !isBuiltIn(fetch) || !hasDefaults);
    }
    return this.#isCustomized;
  }
}

/** Judges by the source, because `fetch` may have been replaced before this module was loaded. */
function isBuiltIn(fetch: object): boolean {
  const source = Function.prototype.toString.call(fetch);
  if (process.versions.bun) {
    return /^function fetch\(\) {\s*\[native code]/.test(source) && "preconnect" in fetch && !("mock" in fetch);
  }
  return (globals.Deno ? SOURCES_IN_DENO : SOURCES_IN_NODE).some((text) => source.includes(text));
}

/** undici installs an `Agent` without options as soon as it is loaded. */
function isDefaultDispatcher(dispatcher: object | undefined): boolean {
  if (!dispatcher) {
    return true;
  }
  const field = (name: string): unknown => {
    const symbol = Object.getOwnPropertySymbols(dispatcher).find(({ description }) => description === name);
    return symbol && Reflect.get(dispatcher, symbol);
  };
  const [options, factory] = [field("options"), field("factory")];
  return (
    dispatcher.constructor?.name === "Agent" &&
    Reflect.get(dispatcher, "dispatch") === Reflect.get(Reflect.getPrototypeOf(dispatcher) ?? {}, "dispatch") &&
    typeof factory === "function" &&
    factory.name === "defaultFactory" &&
    typeof options === "object" &&
    Object.values(options ?? {}).every((value) => value === undefined || value === Infinity)
  );
}

/** Deno and Bun always obey these variables. Node does so only on request, and then sets a dispatcher. */
function mayUseProxyVariables(): boolean {
  const { Deno } = globals;
  if (!Deno && !process.versions.bun) {
    return false;
  }
  const isHidden = (variable: string): boolean =>
    Deno !== undefined && Deno.permissions.querySync?.({ name: "env", variable }).state !== "granted";
  return PROXY_VARIABLES.some((variable) => isHidden(variable) || Boolean(process.env[variable]));
}
