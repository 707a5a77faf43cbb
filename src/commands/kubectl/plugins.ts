import { commands } from "./commands/index.ts"
import { isBuiltIn, pluginPrefix } from "./commands/plugin-list.ts"

/**
 * The plugins that could run a command line, longest name first: `kubectl foo bar` tries kubectl-foo-bar, then
 * kubectl-foo. A plugin cannot replace a command, and only `create` can get new subcommands.
 */
export function pluginCommands(argv: readonly string[]): readonly (readonly string[])[] {
  const firstFlag = argv.findIndex((word) => word.startsWith("-"))
  const words = argv.slice(0, firstFlag < 0 ? undefined : firstFlag)
  const [first = "", second] = words
  const isCreatable = (name: string): boolean => `${name} `.startsWith(`create ${second} `)
  const extendsCreate =
    first === "create" && !commands.some(({ name, aliases = [] }) => [name, ...aliases].some(isCreatable))
  if (isBuiltIn(first) && !extendsCreate) return []
  return words
    .map((_, index) => words.slice(0, words.length - index))
    .filter(({ length }) => length > (extendsCreate ? 1 : 0))
    .map((name) => [pluginPrefix + name.map((word) => word.replaceAll("-", "_")).join("-"), ...argv.slice(name.length)])
}
