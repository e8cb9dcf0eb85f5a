// Says what the delete of a key takes with it. Uses no DOM.

import { keyText } from './format.js';

/** @import { Holders, Reply } from './types.js' */

/**
 * The attached keys that are deleted with a key, as sentences; empty if there are none.
 * @param {Reply<Holders>} reply the key's holders
 */
export function attachedKeysText(reply) {
  if (!reply.ok) {
    return 'If it is a lease, its attached keys will be deleted too. They are not known now.';
  }
  const { attached_keys: count = 0, attached = [], restricted } = reply.body;
  const hidden = restricted ? "Any attached keys outside your token's prefix will be deleted too." : '';
  if (count === 0) {
    return hidden;
  }
  const keys = count === 1 ? 'its attached key' : `its ${count.toLocaleString('en')} attached keys`;
  const names = attached.map(key => `“${keyText(key)}”`).join(', ');
  const others = count > attached.length ? ` and ${count - attached.length} more` : '';
  return `It is a lease, so ${keys} will be deleted too${names && `: ${names}${others}`}. ${hidden}`.trim();
}
