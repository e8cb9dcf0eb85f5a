// The keys view: lists one folder at a time, beside the editor. The address names the open folder and key.

import { readNewest } from './api.js';
import { byId, element, setText } from './dom.js';
import { KeyEditor } from './editor.js';
import { sentence } from './format.js';
import { KeyDetails } from './keydetails.js';
import { drawPath, drawRows, rowsByName, rowsBySize } from './keytable.js';
import { KeyWatch } from './keywatch.js';
import { largestText, laterNamesText } from './omissions.js';
import { FolderSizes } from './usage.js';
import { currentView, keysAddress, onView, replaceAddress, viewParameters } from './views.js';

/** @import { Listing } from './keytable.js' */
/** @import { ListedKey } from './types.js' */

const PAGE_KEYS = 50;
const MAX_PAGE_KEYS = 1000;
const TYPING_PAUSE_MS = 400;

export class Keys {
  #field = element('input', {
    placeholder: 'keys that begin with…',
    'aria-label': 'Prefix',
    oninput: () => this.#typePrefix(),
  });

  #details = new KeyDetails(revision => void this.#editor.noticeRevision(revision));
  #watch = new KeyWatch();
  #sizes = new FolderSizes(() => this.#draw());
  #editor = new KeyEditor(
    byId('editor'),
    () => this.#showChange(),
    key => this.#select(key),
  );

  /** The listed prefix, with any line breaks that the field cannot hold. */
  #prefix = '';
  #key = '';

  /** @type {Listing} */
  #listing = { folders: [], keys: [] };

  /** The key after which the next page begins; empty after the last page. */
  #next = '';

  /** Why the listing is empty, missing or doubtful. */
  #remark = '';

  /** Counts the requests, so that the response to an earlier one is dropped. */
  #requests = 0;
  #typing = 0;
  #isBySize = false;
  #isShown = false;

  constructor() {
    byId('prefix').append(this.#field);
    byId('keys-more').addEventListener('click', () => void this.#list(this.#next));
    byId('keys-refresh').addEventListener('click', () => {
      void this.#list();
      void this.#sizes.measure(this.#prefix);
      this.#editor.refresh();
    });
    byId('keys-by-size').addEventListener('click', () => {
      this.#isBySize = !this.#isBySize;
      this.#draw();
    });
    onView(() => this.#followAddress());
    this.#followAddress();
  }

  #followAddress() {
    const wasShown = this.#isShown;
    this.#isShown = currentView() === 'keys';
    if (!this.#isShown) {
      return;
    }
    const prefix = viewParameters().get('prefix') ?? '';
    const key = viewParameters().get('key') ?? '';
    if (prefix !== this.#prefix) {
      this.#setPrefix(prefix);
    } else if (!wasShown) {
      void this.#list();
    }
    this.#field.value = prefix;
    this.#sizes.show(prefix);
    if (key && key !== this.#key) {
      void this.#editor.open(key);
    }
  }

  /** @param {string} prefix */
  #setPrefix(prefix) {
    this.#prefix = prefix;
    this.#listing = { folders: [], keys: [] };
    this.#next = '';
    this.#remark = 'Listing…';
    this.#watch.setPrefix(prefix);
    this.#draw();
    void this.#list();
  }

  #typePrefix() {
    this.#setPrefix(this.#field.value);
    clearTimeout(this.#typing);
    this.#typing = setTimeout(() => {
      this.#updateAddress();
      this.#sizes.show(this.#prefix);
    }, TYPING_PAUSE_MS);
  }

  /** @param {string} key */
  #select(key) {
    this.#key = key;
    this.#details.show(key);
    this.#updateAddress();
    this.#draw();
  }

  #updateAddress() {
    if (currentView() === 'keys') {
      replaceAddress(keysAddress(this.#prefix, this.#key));
    }
  }

  /** Lists and measures again, without dropping the pages that the user has added. */
  #showChange() {
    const { folders, keys } = this.#listing;
    this.#details.show(this.#key);
    void this.#sizes.measure(this.#prefix);
    void this.#list('', Math.min(MAX_PAGE_KEYS, Math.max(PAGE_KEYS, folders.length + keys.length + 1)));
  }

  /** Lists the first page of keys, or adds the page after the given key. */
  async #list(after = '', limit = PAGE_KEYS) {
    const request = ++this.#requests;
    const parameters = { prefix: this.#prefix, after, limit, delimiter: '/', metadata: true };
    const { ok, json, problem, local } = await readNewest('v1/kv', parameters);
    if (request !== this.#requests) {
      return;
    }
    const earlier = after ? this.#listing : { folders: [], keys: [] };
    if (ok) {
      const {
        prefixes = [],
        keys,
        next,
      } = /** @type {{prefixes?: string[], keys: ListedKey[], next?: string}} */ (json);
      this.#listing = { folders: [...earlier.folders, ...prefixes], keys: [...earlier.keys, ...keys] };
      this.#next = next ?? '';
      const isEmpty = !after && !next && prefixes.length + keys.length === 0;
      this.#remark = isEmpty ? 'No keys.' : '';
      if (local) {
        this.#remark = 'No leader responded, so the list may be stale.';
      }
    } else {
      this.#listing = earlier;
      this.#next = after;
      this.#remark = sentence(problem);
    }
    this.#draw();
  }

  #draw() {
    const place = { prefix: this.#prefix, key: this.#key };
    const usage = this.#sizes.of(this.#prefix);
    drawPath(place);
    byId('keys-by-size').setAttribute('aria-pressed', String(this.#isBySize));
    byId('keys-more').hidden = this.#isBySize || !this.#next;
    if (this.#isBySize) {
      drawRows(usage ? rowsBySize(usage) : [], place);
      setText(byId('keys-text'), usage ? largestText(usage.folders.size) : '');
    } else {
      drawRows(rowsByName(this.#listing, usage), place);
      const later = laterNamesText(this.#next, this.#listing.folders, [...(usage?.folders.keys() ?? [])]);
      setText(byId('keys-text'), `${this.#remark} ${later}`.trim());
    }
  }
}
