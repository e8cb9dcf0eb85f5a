/** Reads the fields of a node's JSON. Each `as…` throws MalformedError for a value that no node would send. */

export type Json = Readonly<Record<string, unknown>>;

export class MalformedError extends Error {
  override name = "MalformedError";
}

/** Returns an empty object unless the text is a JSON object. */
export function parseObject(text: string): Json {
  try {
    return asObject(JSON.parse(text));
  } catch {
    return {};
  }
}

export function asObject(value: unknown): Json {
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new MalformedError("expected an object");
  }
  return value as Json;
}

export function asArray(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) {
    throw new MalformedError("expected an array");
  }
  return value;
}

export function asString(value: unknown): string {
  if (typeof value !== "string") {
    throw new MalformedError("expected a string");
  }
  return value;
}

export function asInteger(value: unknown): number {
  if (typeof value !== "number" || !Number.isSafeInteger(value)) {
    throw new MalformedError("expected an integer");
  }
  return value;
}

/** Returns undefined for a field that is missing or null. */
export function optional<T>(value: unknown, read: (value: unknown) => T): T | undefined {
  return value === undefined || value === null ? undefined : read(value);
}
