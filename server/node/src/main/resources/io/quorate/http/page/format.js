// Texts for times, rates, clients and users' keys.

import { withShortNames } from './names.js';

/** @import { Client } from './types.js' */

/** Characters that are invisible, or reorder the text around them. */
const UNPRINTABLE = /[\p{Control}\p{Format}\p{Zl}\p{Zp}]/gu;

const SPACE_MARK = '␣';

/** Other kinds of space, and the mark itself. */
const SPACE_LOOKALIKE = /(?! )[\p{Zs}␣]/gu;

/** Spaces that a browser collapses, or that lie at an end of a key's or folder's name. */
const HIDDEN_SPACES = / {2,}|(?<=^|\/) | (?=$|\/)/g;

/** The id of a leadership, such as 2/cde66b248d50eeb: its epoch and a random number. */
const LEADERSHIP_ID = /(?<![\w/])(?:(?:the )?(?:leadership|epoch) )?(\d+)\/[\da-f]{12,16}(?![\w/])/g;

/** Precedes the description of a problem, as in the log. */
const PROBLEM_KIND = /^[a-z]+(?:_[a-z]+)+: /;

const CLOCK = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' });
const DAY = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short' });

/** @param {string} character */
function escaped(character) {
  return `\\u${(character.codePointAt(0) ?? 0).toString(16).padStart(4, '0')}`;
}

/** @param {string} text */
export function printable(text) {
  return text.replace(UNPRINTABLE, escaped);
}

/**
 * A key or prefix that looks like no other. A single space between words is visible as it is.
 * @param {string} key
 */
export function keyText(key) {
  return printable(key)
    .replace(SPACE_LOOKALIKE, escaped)
    .replace(HIDDEN_SPACES, spaces => SPACE_MARK.repeat(spaces.length));
}

/**
 * Why a change has failed. A change may have reached the leader although its response is lost.
 * @param {{status: number, json: unknown, problem: string}} response
 * @param {string} remedy how to learn an unknown outcome
 */
export function failureText({ status, json, problem }, remedy) {
  const isLost = status === 0 || (status >= 500 && json === null);
  return isLost ? `The outcome is unknown: ${problem.trim() || `status ${status}`}. ${remedy}` : problem;
}

/**
 * The result of an action, with its time, because the cluster may have changed since.
 * @param {string} text
 */
export function dated(text) {
  return text && `${clockTime(Date.now())} · ${text}`;
}

/** @param {string} text */
export function sentence(text) {
  return printable(text.charAt(0).toUpperCase() + text.slice(1)).replace(/\.?$/, '.');
}

/**
 * A node's own message, with short names for nodes and without internal ids.
 * @param {string} text
 */
export function nodeText(text) {
  return printable(withShortNames(text.replace(PROBLEM_KIND, '').replace(LEADERSHIP_ID, 'epoch $1')));
}

/**
 * @param {number} ms
 * @param {(amount: number) => number} round
 */
export function duration(ms, round = Math.round) {
  const seconds = ms / 1000;
  if (seconds < 1) {
    return `${round(ms)} ms`;
  }
  if (seconds < 120) {
    return seconds < 10 ? `${(round(ms / 100) / 10).toFixed(1)} s` : `${round(seconds)} s`;
  }
  if (seconds < 7200) {
    return `${round(seconds / 60)} min`;
  }
  return seconds < 172_800 ? `${round(seconds / 3600)} h` : `${round(seconds / 86_400)} days`;
}

/** @param {number} ms a lower bound, which rounding must not raise */
export function atLeast(ms) {
  return `at least ${duration(ms, Math.floor)}`;
}

/**
 * The time of day in the browser's time zone.
 * @param {number} unixMs
 * @param {number} [decimals] of the second
 */
export function clockTime(unixMs, decimals = 0) {
  const millis = String(new Date(unixMs).getMilliseconds()).padStart(3, '0');
  return CLOCK.format(unixMs) + (decimals > 0 ? `.${millis.slice(0, decimals)}` : '');
}

/**
 * The time of day, with the date unless that is today.
 * @param {number} unixMs
 * @param {number} [decimals] of the second
 */
export function timestamp(unixMs, decimals) {
  const day = DAY.format(unixMs);
  return (day === DAY.format(Date.now()) ? '' : `${day} `) + clockTime(unixMs, decimals);
}

/** @param {number} perSecond */
export function rate(perSecond) {
  return perSecond.toLocaleString('en', { maximumFractionDigits: perSecond < 10 ? 1 : 0 });
}

/** @param {Client | null | undefined} client absent if it is unknown, or hidden from this user */
export function clientName(client) {
  if (!client?.address) {
    return printable(client?.name || 'an unidentified client');
  }
  const { name, address, forwarded } = client;
  if (forwarded) {
    return printable(`${name || 'a client'} via ${address}`);
  }
  return printable(name ? `${name} at ${address}` : address);
}
