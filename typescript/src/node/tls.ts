/** Opens TLS connections, and checks the options `ca`, `cert` and `key`. */

import { Buffer } from "node:buffer";
import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import {
  checkServerIdentity,
  connect,
  type ConnectionOptions,
  createSecureContext,
  type SecureContext,
  type TLSSocket,
} from "node:tls";
import { messageOf } from "../errors.js";
import type { Pem, TlsOptions } from "../options.js";

/** Calls back only if the server's certificate is trusted, and names the host. */
export function connectSecurely(options: ConnectionOptions & { host: string }, onReady: () => void): TLSSocket {
  const { host } = options;
  const socket = connect({ ...options, servername: isIP(host) ? undefined : host, ALPNProtocols: ["http/1.1"] });
  return socket.once("secureConnect", () => {
    // Bun 1.3 accepts a trusted certificate for any host.
    const mustCheck = process.versions.bun && process.env.NODE_TLS_REJECT_UNAUTHORIZED !== "0";
    const mismatch = mustCheck ? checkServerIdentity(host, socket.getPeerCertificate()) : undefined;
    if (mismatch) {
      socket.destroy(mismatch);
    } else {
      onReady();
    }
  });
}

/** Throws TypeError. */
export function secureContext({ ca, cert, key }: TlsOptions): SecureContext {
  if ((cert === undefined) !== (key === undefined)) {
    throw new TypeError("a client certificate needs both cert and key: give both, or neither");
  }
  const options = {
    ca: ca === undefined ? undefined : checkedCas([ca].flat()),
    cert: cert === undefined ? undefined : checkedCertificate("cert", cert),
    key: key === undefined ? undefined : checkedPem("key", key),
  };
  try {
    return createSecureContext(options);
  } catch (cause) {
    throw new TypeError(`key is not the unencrypted private key of cert: ${messageOf(cause)}`, { cause });
  }
}

function checkedCas(cas: readonly Pem[]): string[] {
  if (cas.length === 0) {
    throw new TypeError("ca is an empty list: give a certificate, or omit the option");
  }
  return cas.map((ca) => checkedCertificate("ca", ca));
}

/** Node would ignore a CA that it cannot parse, and then distrust every node. */
function checkedCertificate(name: string, pem: Pem): string {
  const text = checkedPem(name, pem);
  try {
    new X509Certificate(text);
  } catch (cause) {
    throw new TypeError(`${name} has no valid certificate: give a file with BEGIN CERTIFICATE`, { cause });
  }
  return text;
}

function checkedPem(name: string, pem: Pem): string {
  const text = ArrayBuffer.isView(pem) ? Buffer.from(pem).toString() : pem;
  if (typeof text !== "string" || !text.includes("-----BEGIN ")) {
    throw new TypeError(`${name} is not in PEM format: give the content of the file, not its path`);
  }
  return text;
}
