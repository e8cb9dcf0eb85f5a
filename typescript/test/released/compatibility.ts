/**
 * Compares a type with its released version. Each result is a union of what has broken, or `never`.
 *
 * Assignability alone would miss three breaks: a removed optional property, a removed last parameter, and a narrowed
 * parameter of a method, which the compiler compares in either direction.
 */

/** Fails to compile unless nothing has broken. */
export type None<Breaks extends never> = Breaks;

/** For a type that programs create: each released value must still be accepted. */
export type InputBreaks<Released, Current> = [Released] extends [Current] ? never : "narrowed";

export type MissingMembers<Released, Current> = Exclude<keyof Released, keyof Current>;

/** For a type that programs receive: each property keeps its type, and each call of a method still compiles. */
export type OutputBreaks<Released, Current> = {
  [Name in keyof Released & keyof Current]: KeepsMember<Released[Name], Current[Name]> extends true ? never : Name;
}[keyof Released & keyof Current];

/** For the static members and the constructor of a class. */
export type ClassBreaks<Released, Current> =
  | MissingMembers<Released, Current>
  | OutputBreaks<Omit<Released, "prototype">, Current>
  | (KeepsConstructor<Released, Current> extends true ? never : "constructor");

type KeepsMember<Released, Current> = [Current] extends [Released]
  ? [Released, Current] extends [(...list: infer Before) => unknown, (...list: infer Now) => unknown]
    ? KeepsParameters<Before, Now>
    : IsAssignable<Released, Current>
  : false;

type KeepsConstructor<Released, Current> = Released extends new (...list: infer Before) => unknown
  ? Current extends new (...list: infer Now) => unknown
    ? KeepsParameters<Before, Now>
    : false
  : true;

type KeepsParameters<Released extends unknown[], Current extends unknown[]> = IsAssignable<
  [Released, OptionNames<Released[number]>],
  [Current, OptionNames<Current[number]>]
>;

type OptionNames<Parameter> = Parameter extends object ? keyof Parameter : never;

type IsAssignable<From, To> = [From] extends [To] ? true : false;
