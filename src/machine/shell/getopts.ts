import type { Outcome, ShellState } from "./state.ts"
import { assigned, isName, unassigned } from "./variables.ts"

/**
 * The position within a group of options such as `-abc`, as "OPTIND/offset". It is stored like a variable, under a name
 * that a script cannot use.
 */
const positionKey = "getopts position"

/** `getopts`, as in https://pubs.opengroup.org/onlinepubs/9799919799/utilities/getopts.html. */
export function getopts(
  [letters, name, ...given]: readonly string[],
  state: ShellState,
): { readonly state: ShellState; readonly outcome: Outcome } {
  if (letters === undefined || name === undefined || !isName(name))
    return { state, outcome: { code: 2, output: "", errors: "getopts: usage: getopts optstring name [arg ...]\n" } }
  const args = given.length > 0 ? given : state.parameters.slice(1)
  const index = Math.max(1, Number(state.variables["OPTIND"]) || 1)
  const [savedIndex, savedOffset = 1] = state.variables[positionKey]?.split("/").map(Number) ?? []
  const word = args[index - 1] ?? ""
  const offset = savedIndex === index && savedOffset < word.length ? savedOffset : 1

  const result = (
    option: string,
    next: number,
    argument?: string,
    problem?: string,
    code = 0,
  ): ReturnType<typeof getopts> => {
    const moved = assigned(
      assigned(state, "OPTIND", String(next)),
      positionKey,
      `${next}/${next === index ? offset + 1 : 1}`,
    )
    const named = assigned(moved, name, option)
    const errors = problem === undefined ? "" : `${state.parameters[0]}: ${problem}\n`
    return {
      state: argument === undefined ? unassigned(named, "OPTARG") : assigned(named, "OPTARG", argument),
      outcome: { code, output: "", errors },
    }
  }

  if (word === "--") return result("?", index + 1, undefined, undefined, 1)
  if (!/^-./.test(word)) return result("?", Math.min(index, args.length + 1), undefined, undefined, 1)
  const [letter, rest] = [word.charAt(offset), word.slice(offset + 1)]
  const next = rest === "" ? index + 1 : index
  // A leading colon asks for errors in the variables instead of on standard error.
  const isSilent = letters.startsWith(":")
  if (letter === ":" || !letters.includes(letter))
    return isSilent ? result("?", next, letter) : result("?", next, undefined, `illegal option -- ${letter}`)
  if (!letters.includes(`${letter}:`)) return result(letter, next)
  if (rest !== "") return result(letter, index + 1, rest)
  if (index < args.length) return result(letter, index + 2, args[index])
  return isSilent ? result(":", next, letter) : result("?", next, undefined, `option requires an argument -- ${letter}`)
}
