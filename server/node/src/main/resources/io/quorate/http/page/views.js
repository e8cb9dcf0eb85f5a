// Chooses the view from the address's fragment, such as #keys?prefix=a/. A fragment also works below a proxy's path.

/** @typedef {'cluster' | 'activity' | 'keys' | 'lab'} View */

/** @type {View[]} */
const VIEWS = ['cluster', 'activity', 'keys', 'lab'];

/** @type {(() => void)[]} */
const listeners = [];

/** @type {View | undefined} */
let defaultView;

/** @returns {View} */
export function currentView() {
  const [name = ''] = location.hash.slice(1).split('?');
  if (name.startsWith('exercise-')) {
    return 'lab';
  }
  return VIEWS.find(view => view === name) ?? defaultView ?? 'cluster';
}

export function viewParameters() {
  return new URLSearchParams(location.hash.replace(/^[^?]*/, ''));
}

/**
 * Sets the view of an address that names none. The first call decides, so that the view does not change under the user.
 * @param {View} view
 */
export function setDefaultView(view) {
  if (defaultView === undefined) {
    const before = currentView();
    defaultView = view;
    if (currentView() !== before) {
      showView();
    }
  }
}

/** @param {() => void} listener called whenever the view or its parameters change */
export function onView(listener) {
  listeners.push(listener);
}

/**
 * The address of the key browser.
 * @param {string} prefix the folder to list
 * @param {string} [key] the key to open
 */
export function keysAddress(prefix, key) {
  const query = new URLSearchParams({ ...(prefix ? { prefix } : {}), ...(key ? { key } : {}) }).toString();
  return query ? `#keys?${query.replaceAll('%2F', '/')}` : '#keys';
}

/**
 * Records the state of the current view in the address, without an entry in the browser's history.
 * @param {string} fragment
 */
export function replaceAddress(fragment) {
  if (fragment !== location.hash) {
    history.replaceState(history.state, '', fragment);
    updateNavigation();
  }
}

function showView() {
  const view = currentView();
  if (document.body.dataset.view !== view) {
    document.body.dataset.view = view;
    scrollTo(0, 0);
  }
  updateNavigation();
  listeners.forEach(listener => listener());
}

function updateNavigation() {
  const view = currentView();
  for (const link of document.querySelectorAll('#views a')) {
    const isCurrent = link.getAttribute('data-view') === view;
    link.setAttribute('aria-current', isCurrent ? 'page' : 'false');
    if (isCurrent) {
      // Returning to a view reopens its folder or exercise.
      link.setAttribute('href', location.hash || `#${view}`);
      document.title = `${link.textContent} · Quorate`;
    }
  }
}

addEventListener('hashchange', showView);
showView();
