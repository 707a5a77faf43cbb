import { singleQuoted } from "../../../machine/shell/quote.ts"
import type { Shell } from "../../../machine/terminal/types.ts"

/** The shell keeps these itself. */
const automatic = /^(_|PWD|OLDPWD|PIPESTATUS|RANDOM|SECONDS|LINENO|BASH\w*)$|\W/

/** The command line that gives a shell the directory, variables and aliases of another. Empty if it has them. */
export function lineToMatch(shell: Shell, model: Shell): string {
  const changed = (field: "variables" | "aliases"): readonly (readonly [string, string])[] =>
    Object.entries(model[field]).filter(([name, value]) => shell[field][name] !== value)
  const removed = (field: "variables" | "aliases"): readonly string[] =>
    Object.keys(shell[field]).filter((name) => !(name in model[field]))
  const onlyExported = (model.exported ?? []).filter(
    (name) => !shell.exported?.includes(name) && shell.variables[name] === model.variables[name],
  )
  return [
    ...removed("variables").flatMap((name) => (automatic.test(name) ? [] : `unset ${name}`)),
    ...removed("aliases").map((name) => `unalias ${singleQuoted(name)}`),
    ...(shell.directory === model.directory ? [] : [`cd ${singleQuoted(model.directory)}`]),
    ...changed("variables")
      .filter(([name]) => !automatic.test(name))
      .map(([name, value]) => `${model.exported?.includes(name) ? "export " : ""}${name}=${singleQuoted(value)}`),
    ...onlyExported.flatMap((name) => (automatic.test(name) ? [] : `export ${name}`)),
    ...changed("aliases").map(([name, value]) => `alias ${singleQuoted(`${name}=${value}`)}`),
  ].join("; ")
}

/** Functions and options last among the commands in the past, although no line takes them to a branch. */
export const hasChanged = (before: Shell, after: Shell): boolean =>
  lineToMatch(before, after) !== "" || settingsOf(before) !== settingsOf(after)

const settingsOf = ({ functions, options = [] }: Shell): string => JSON.stringify([functions, options])
