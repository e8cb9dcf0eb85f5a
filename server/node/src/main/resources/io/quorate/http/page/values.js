// Converts values between bytes, Base64 and text, and checks and indents JSON. Uses no DOM.

/** @import { Entry } from './types.js' */

/** A text area would change carriage returns, and hide the other control characters. */
const UNEDITABLE = /(?![\t\n])\p{Control}/u;

const BASE64 = /^[A-Za-z\d+/]*={0,2}$/;

const JSON_TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:"]+/g;
const INDENT = '  ';
const EXCERPT_LENGTH = 160;
const EXCERPT_CONTEXT = 24;

/** @param {{epoch: number, version: number}} entry */
export function revisionOf({ epoch, version }) {
  return `${epoch}.${version}`;
}

/**
 * @param {string} text
 * @returns {Uint8Array<ArrayBuffer> | null} null if the text is not Base64
 */
export function fromBase64(text) {
  // By itself, atob also takes ordinary words, because it skips spaces and needs no padding.
  const letters = text.trim().replaceAll('\n', '');
  if (letters.length % 4 !== 0 || !BASE64.test(letters)) {
    return null;
  }
  return Uint8Array.from(atob(letters), character => character.charCodeAt(0));
}

/** @param {Uint8Array} bytes */
export function toBase64(bytes) {
  return btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''));
}

/**
 * @param {Uint8Array} bytes
 * @returns {string | null} null unless the bytes are UTF-8 that a text area leaves unchanged
 */
export function toText(bytes) {
  try {
    const text = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(bytes);
    return UNEDITABLE.test(text) ? null : text;
  } catch {
    return null;
  }
}

/**
 * @param {Uint8Array} one
 * @param {Uint8Array} other
 */
export function areSameBytes(one, other) {
  return one.length === other.length && one.every((byte, index) => byte === other[index]);
}

/**
 * The exact bytes of an entry's value.
 * @param {Entry} entry
 */
export function bytesOf({ value = '', value_base64: base64 }) {
  return (base64 === undefined ? null : fromBase64(base64)) ?? new TextEncoder().encode(value);
}

/**
 * @param {Entry} one
 * @param {Entry} other
 */
export function haveSameValue(one, other) {
  return areSameBytes(bytesOf(one), bytesOf(other));
}

/**
 * The fields in which an entry holds these bytes.
 * @param {Uint8Array} bytes
 * @returns {Pick<Entry, 'value' | 'value_base64'>}
 */
export function valueFields(bytes) {
  const value = toText(bytes);
  return value === null ? { value_base64: toBase64(bytes) } : { value };
}

/**
 * How a key differs from what the user has read; empty if it does not. A lock gets a new revision with each renewal,
 * so the values decide.
 * @param {Entry | null} seen null if the key was absent
 * @param {Entry | null} current null if the key is absent
 */
export function outdatedText(seen, current) {
  if (seen === null) {
    return current === null ? '' : 'Created since you read it';
  }
  if (current === null) {
    return 'Gone since you read it';
  }
  return haveSameValue(seen, current) ? '' : 'Changed since you read it';
}

/**
 * An entry's value in a form that a text area leaves unchanged.
 * @param {Entry} entry
 */
export function editableOf(entry) {
  const { value = '', value_base64: base64 } = entry;
  if (base64 === undefined && !UNEDITABLE.test(value)) {
    return { text: value, isBase64: false };
  }
  return { text: toBase64(bytesOf(entry)), isBase64: true };
}

/**
 * One line of a value, from shortly before its first difference from another.
 * @param {string} value
 * @param {string} other
 */
export function excerpt(value, other) {
  let same = 0;
  while (same < value.length && value[same] === other[same]) {
    same++;
  }
  const from = value === other ? 0 : Math.max(0, same - EXCERPT_CONTEXT);
  const line = value.slice(from, from + EXCERPT_LENGTH).replace(/\s+/g, ' ');
  return `${from > 0 ? '…' : ''}${line}${from + EXCERPT_LENGTH < value.length ? '…' : ''}`;
}

/**
 * @param {string} text
 * @returns {string | null} why the text is not valid JSON, or empty; null if it does not begin like an object or array
 */
export function jsonProblem(text) {
  if (!/^\s*[{[]/.test(text)) {
    return null;
  }
  try {
    JSON.parse(text);
    return '';
  } catch (error) {
    return error instanceof Error ? error.message : 'a syntax error';
  }
}

/**
 * Changes only the white space. Parsing would round large numbers, and reorder or drop fields.
 * @param {string} json valid JSON
 */
export function indentJson(json) {
  let depth = 0;
  const newLine = () => `\n${INDENT.repeat(depth)}`;
  const parts = Array.from(json.matchAll(JSON_TOKEN), ([token]) => {
    if (token === '{' || token === '[') {
      depth++;
      return token + newLine();
    }
    if (token === '}' || token === ']') {
      depth--;
      return newLine() + token;
    }
    if (token === ',' || token === ':') {
      return token + (token === ',' ? newLine() : ' ');
    }
    return token.startsWith('"') ? token : token.replace(/\s+/, '');
  });
  return parts.join('');
}
