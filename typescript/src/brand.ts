/**
 * Makes `instanceof` accept the objects of every copy of this package. A framework may bundle the package several
 * times, while the application shares one client among the bundles.
 */
export function brand(type: { readonly prototype: object }, name: string): void {
  const mark = Symbol.for(`quorate.${name}`);
  Object.defineProperty(type.prototype, mark, { value: true });
  Object.defineProperty(type, Symbol.hasInstance, {
    value(this: unknown, value: unknown): boolean {
      // A subclass in the application inherits this method, and must not accept every object with the mark.
      if (this !== type) {
        return Function.prototype[Symbol.hasInstance].call(this, value);
      }
      return typeof value === "object" && value !== null && mark in value;
    },
  });
}
