/** Interprets the failures of sockets and of `fetch`, whose details depend on the runtime. */

const MAX_CAUSES = 8;
const CERTIFICATE_CODE = /CERT|UNABLE_TO_VERIFY|INVALID_CA/;
const CLIENT_CERTIFICATE_CODE = /ALERT_.*(CERTIFICATE|UNKNOWN_CA)/;

/**
 * - `misconfigured`: nothing was sent, and no retry can help.
 * - `unsent`: no connection was made, so the request has had no effect.
 * - `lost`: the node may have got the request.
 */
type Kind = "misconfigured" | "unsent" | "lost";

/** No valid response has arrived. */
export class NetworkError extends Error {
  override name = "NetworkError";
  readonly kind: Kind;

  constructor(message: string, kind: Kind = "lost", options?: ErrorOptions) {
    super(message, options);
    this.kind = kind;
  }
}

interface Failure {
  readonly message?: unknown;
  readonly code?: unknown;
  readonly syscall?: unknown;
  readonly cause?: unknown;
  readonly errors?: unknown;
}

export function networkError(cause: unknown): NetworkError {
  const failures = innermost(cause, MAX_CAUSES);
  const message = failures.map(describe).join(", ");
  if (failures.some(({ code }) => CLIENT_CERTIFICATE_CODE.test(String(code)))) {
    const advice = "the server wants a client certificate that it trusts: check cert and key";
    return new NetworkError(advice, "misconfigured", { cause });
  }
  if (failures.some(isUntrustedCertificate)) {
    return new NetworkError(`${message}: check the URL, and which CAs the client trusts`, "misconfigured", { cause });
  }
  if (isInterruption(cause)) {
    return new NetworkError(message, "misconfigured", { cause });
  }
  if (message === "bad port") {
    return new NetworkError("the Fetch standard blocks this port: give the node another", "misconfigured", { cause });
  }
  return new NetworkError(message, failures.every(isBeforeConnection) ? "unsent" : "lost", { cause });
}

/**
 * Whether a framework's `fetch` has thrown this to end a prerendering, without sending the request. Next.js must get
 * the same object back to render the page for each request instead. Any other error fails the application's build.
 */
export function isInterruption(error: unknown): boolean {
  const { digest, $$typeof: type } = Object(error) as { digest?: unknown; $$typeof?: unknown };
  return typeof digest === "string" || type === Symbol.for("react.postpone");
}

/** For a request of which no byte has been written. */
export function unsentError(cause: unknown): NetworkError {
  const error = networkError(cause);
  return error.kind === "lost" ? new NetworkError(error.message, "unsent", { cause }) : error;
}

/** Node says only "fetch failed", with the reason as its cause, or with one reason for each address of the host. */
function innermost(error: unknown, depth: number): Failure[] {
  const failure: Failure = typeof error === "object" && error !== null ? error : { message: error };
  const inner: unknown[] = Array.isArray(failure.errors) ? failure.errors : [failure.cause].filter(Boolean);
  return inner.length > 0 && depth > 0 ? inner.flatMap((each) => innermost(each, depth - 1)) : [failure];
}

function describe({ message, code }: Failure): string {
  const text = String(message).trim();
  return typeof code === "string" && !text.includes(code) ? `${text} (${code})` : text;
}

/** Only Deno has no code. A message may quote the URL, whose key can contain any code, but no space. */
function isUntrustedCertificate({ message, code }: Failure): boolean {
  return CERTIFICATE_CODE.test(String(code)) || String(message).includes("invalid peer certificate");
}

function isBeforeConnection({ syscall, code }: Failure): boolean {
  return syscall === "connect" || syscall === "getaddrinfo" || code === "UND_ERR_CONNECT_TIMEOUT";
}
