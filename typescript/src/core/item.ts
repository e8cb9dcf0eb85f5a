/** One checked item of a write, and its form in the body of a batch. */

import { encodeBase64, tryDecodeUtf8 } from "../text.js";

/** Durations and revisions are text, as a node takes them. */
export interface Item {
  readonly op: "put" | "delete" | "add" | "check" | "get";
  readonly key: string;
  readonly value?: Uint8Array<ArrayBuffer> | undefined;
  readonly amount?: bigint | undefined;
  readonly ifMatch?: string | undefined;
  readonly ifAbsent?: boolean | undefined;
  readonly ifValue?: Uint8Array | undefined;
  readonly ttl?: string | undefined;
  readonly ttlIfNew?: string | undefined;
  readonly grace?: string | undefined;
  readonly lease?: string | undefined;
  /** The cluster knows a lease only by its key, which another lease may have taken. */
  readonly hasLeaseEnded?: (() => boolean) | undefined;
}

export function needsRevision(item: Item): boolean {
  return item.ifMatch !== undefined && item.ifMatch !== "*";
}

export function itemToJson(item: Item): string {
  const json = JSON.stringify({
    op: item.op,
    key: item.key,
    ...valueField("value", item.value),
    if_match: item.ifMatch,
    if_none_match: item.ifAbsent ? "*" : undefined,
    ...valueField("if_value", item.ifValue),
    ttl: item.ttl,
    ttl_if_new: item.ttlIfNew,
    grace: item.grace,
    lease: item.lease,
  });
  // JSON.stringify refuses a bigint.
  return item.amount === undefined ? json : `${json.slice(0, -1)},"amount":${item.amount}}`;
}

function valueField(name: string, value: Uint8Array | undefined): Record<string, string> {
  if (!value) {
    return {};
  }
  const text = tryDecodeUtf8(value);
  return text === undefined ? { [`${name}_base64`]: encodeBase64(value) } : { [name]: text };
}
