/** The client's token, which is fixed or comes from a function. */

import { messageOf, QuorateError } from "../errors.js";
import { DeadlineError, within } from "./time.js";

type Source = () => string | Promise<string>;

export class Token {
  readonly #source: Source | undefined;
  #value: string | undefined;
  #hasWarned = false;
  #loading: Promise<string> | undefined;

  constructor(token: string | Source) {
    this.#source = typeof token === "function" ? token : undefined;
    this.#value = typeof token === "function" ? undefined : checkedToken(token);
  }

  /** Undefined until the function has first returned. Empty if there is no token. */
  get value(): string | undefined {
    return this.#value;
  }

  get canChange(): boolean {
    return this.#source !== undefined;
  }

  /** Calls the function, once for all concurrent callers. Throws its error, DeadlineError or the signal's reason. */
  async load(deadline: number, signal: AbortSignal | undefined): Promise<string> {
    const loading = (this.#loading ??= this.#read());
    try {
      return await within(loading, deadline, signal);
    } catch (error) {
      throw error instanceof DeadlineError ? new Error("it has not returned in time") : error;
    } finally {
      if (this.#loading === loading) {
        this.#loading = undefined;
      }
    }
  }

  /** Like `load`, after a 401. The caller reports only that, so a failure of the function becomes a warning. */
  async reload(deadline: number, signal: AbortSignal | undefined, warn: (warning: Error) => void): Promise<void> {
    try {
      await this.load(deadline, signal);
      this.#hasWarned = false;
    } catch (cause) {
      if (!signal?.aborted && !this.#hasWarned) {
        this.#hasWarned = true;
        warn(new QuorateError(`the function for the token has failed: ${messageOf(cause)}`, { cause }));
      }
    }
  }

  async #read(): Promise<string> {
    const token = this.#source ? checkedToken(await this.#source()) : "";
    this.#value = token || (this.#value ?? ""); // a file is empty while it is rewritten
    return this.#value;
  }
}

/** The message never shows the token, unlike that of `fetch` for an invalid header. */
function checkedToken(token: string): string {
  if (typeof token !== "string" || !/^[!-~]*$/.test(token.trim())) {
    throw new TypeError("a token is a string with one line of visible ASCII characters");
  }
  return token.trim();
}
