// DOM helpers. Strings become text nodes and are never parsed as HTML.

const SVG = 'http://www.w3.org/2000/svg';

function fill(node, attributes, children) {
  for (const [name, value] of Object.entries(attributes ?? {})) {
    if (name.startsWith('on')) node.addEventListener(name.slice(2), value);
    else if (value !== false && value != null) node.setAttribute(name, value === true ? '' : value);
  }
  node.append(...children.filter(child => child != null));
  return node;
}

export function element(tag, attributes, ...children) {
  return fill(document.createElement(tag), attributes, children);
}

export function shape(tag, attributes, ...children) {
  return fill(document.createElementNS(SVG, tag), attributes, children);
}

export function byId(id) {
  return document.getElementById(id);
}

/** Calls back with the width in pixels, now and whenever it changes. */
export function onWidth(node, changed) {
  new ResizeObserver(() => changed(node.clientWidth)).observe(node);
}

/** Milliseconds with three significant digits. */
export function inMs(ms) {
  if (!Number.isFinite(ms)) return '–';
  const digits = ms >= 100 ? 0 : ms >= 10 ? 1 : 2;
  return `${ms.toFixed(digits)} ms`;
}

/** Shortens node ids by dropping the host or port that does not distinguish them. */
export function shortIds(ids) {
  const parts = ids.map(id => id.split(':'));
  const sameHost = parts.every(part => part[0] === parts[0][0]);
  const differentHosts = new Set(parts.map(part => part[0])).size === ids.length;
  if (ids.length > 1 && sameHost) return ids.map(id => id.slice(id.indexOf(':')));
  return differentHosts ? parts.map(part => part[0]) : ids;
}
