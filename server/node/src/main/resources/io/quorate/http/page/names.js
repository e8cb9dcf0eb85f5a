// Short names for nodes. By default, a node's id is its host and port, most of which all nodes share.

const ADDRESS = /^(.+):(\d+)$/;
const IP_ADDRESS = /^[\d.]+$|^\[/;

/** A word that may be a node's id. A URL is one word, so that it stays usable. */
const WORD = /[\w[][\w.:/[\]-]*\w/g;

/** @type {Map<string, string>} */
let shortNames = new Map();

/** @type {Map<string, string>} The ids of nodes, by host and port. */
const idsByAddress = new Map();

/** @param {string} id */
function withoutDomain(id) {
  const host = ADDRESS.exec(id)?.[1];
  if (host === undefined) {
    return id;
  }
  return IP_ADDRESS.test(host) ? host : host.replace(/\..*/, '');
}

/** @param {string} id */
function byPort(id) {
  return id.replace(ADDRESS, 'node $2');
}

/**
 * Adds nodes, and chooses the first form of name that tells all of them apart.
 * @param {Iterable<string>} ids
 */
export function learnNames(ids) {
  const all = [...new Set([...shortNames.keys(), ...ids])];
  const shorten = [withoutDomain, byPort].find(form => new Set(all.map(form)).size === all.length);
  shortNames = new Map(all.map(id => [id, shorten?.(id) ?? id]));
}

/**
 * Nodes call a peer by its address until it has responded. The page uses one name for both.
 * @param {{id: string, url: string}[]} nodes
 */
export function learnAddresses(nodes) {
  for (const { id, url } of nodes) {
    const address = url.replace(/^\w+:\/\/|\/$/g, '');
    if (id !== address) {
      idsByAddress.set(address, id);
    }
  }
}

/** @param {string} id or the address of a node */
export function shortName(id) {
  return shortNames.get(idsByAddress.get(id) ?? id) ?? id;
}

/** @param {string} text a sentence that may name nodes */
export function withShortNames(text) {
  return text.replace(WORD, shortName);
}

/**
 * Sorts node-2 before node-10.
 * @param {string} one
 * @param {string} other
 */
export function compareIds(one, other) {
  return one.localeCompare(other, 'en', { numeric: true });
}
