import { conversions } from "./conversions.ts"
import { format } from "./format.ts"
import { lists } from "./lists.ts"
import { optionals } from "./optionals.ts"
import { stringFunctions, type LibraryFunction } from "./strings.ts"

/** Functions by name; a namespace is part of the name, as in "sets.contains". */
export type Library = Readonly<Record<string, LibraryFunction>>

/** CEL's standard functions, with the string, list, set and optional extensions. */
export const standardLibrary: Library = { ...stringFunctions, ...lists, ...conversions, ...optionals, format }
