// Updates live content in place, so that a refresh keeps the focus, selected text, scroll positions and tooltips.

/**
 * Makes the container's children equal to these. Elements are reused for other content, so they must have no
 * listeners. The focus follows a control by its `data-id`.
 * @param {Element} container
 * @param {...(Node | string | null)} children
 */
export function render(container, ...children) {
  const focusedId = container.contains(document.activeElement) ? document.activeElement?.getAttribute('data-id') : null;
  const wanted = document.createDocumentFragment();
  wanted.append(...children.filter(child => child !== null));
  patchChildren(container, wanted);
  if (focusedId) {
    const control = container.querySelector(`[data-id="${CSS.escape(focusedId)}"]`);
    if (control instanceof HTMLElement) {
      control.focus({ preventScroll: true });
    } else if (container instanceof HTMLElement) {
      container.tabIndex = -1;
      container.focus({ preventScroll: true });
    }
  }
}

/**
 * @param {Node} parent
 * @param {Node} wanted
 */
function patchChildren(parent, wanted) {
  const oldChildren = [...parent.childNodes];
  const newChildren = [...wanted.childNodes];
  for (const [index, child] of newChildren.entries()) {
    const old = oldChildren[index];
    if (old === undefined) {
      parent.appendChild(child);
    } else if (old instanceof Element && child instanceof Element && old.tagName === child.tagName) {
      patchAttributes(old, child);
      patchChildren(old, child);
    } else if (!old.isEqualNode(child)) {
      old.replaceWith(child);
    }
  }
  oldChildren.slice(newChildren.length).forEach(old => old.remove());
}

/**
 * @param {Element} target
 * @param {Element} wanted
 */
function patchAttributes(target, wanted) {
  for (const name of target.getAttributeNames()) {
    if (!wanted.hasAttribute(name)) {
      target.removeAttribute(name);
    }
  }
  for (const { name, value } of wanted.attributes) {
    if (target.getAttribute(name) !== value) {
      target.setAttribute(name, value);
    }
  }
}
