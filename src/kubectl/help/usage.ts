import { commonFlags, type Command } from "../command.ts"
import type { Flag } from "../../command-kit/flags.ts"
import { examples } from "./examples.ts"
import { flagText } from "./flag-texts.ts"
import { chapters, summaries } from "./summaries.ts"

const optionsHint = 'Use "kubectl options" for a list of global command-line options (applies to all commands).\n'

/** `kubectl get --help`. */
export function commandHelp({ name, aliases = [], flags }: Command, commands: readonly Command[]): string {
  const { does = "", args = "" } = summaries[name] ?? {}
  const also =
    aliases.length > 0 ? `Aliases:\n${[name, ...aliases].map((each) => each.split(" ").at(-1)).join(", ")}\n\n` : ""
  const shown = (examples[name] ?? []).map(([what, line]) => `  # ${what}\n  ${line}\n`).join("\n")
  const below = membersOf(name, commands)
  const options = flags.length > 0 ? `Options:\n${optionLines(flags)}\n` : ""
  return `${does}.\n\n${also}${shown === "" ? "" : `Examples:\n${shown}\n`}${below.length === 0 ? "" : chapterText("Available Commands", below)}${options}Usage:\n  kubectl ${name}${args === "" ? "" : ` ${args}`} [options]\n\n${optionsHint}`
}

/** The help for a group such as `kubectl rollout`, or for `kubectl` without arguments. */
export function groupHelp(group: string, commands: readonly Command[]): string {
  const names = membersOf(group, commands)
  const said = group === "" ? "kubectl" : `kubectl ${group}`
  const lead = group === "" ? "kubectl controls a Kubernetes cluster" : summaries[group]?.does
  const listed = group === "" ? chapterLines(names) : chapterText("Available Commands", names)
  return `${lead}.\n\n${listed}Usage:\n  ${said} ${group === "" ? "[flags]" : "SUBCOMMAND"} [options]\n\nUse "${said} <command> --help" for more information about a given command.\n${optionsHint}`
}

/** The direct subcommands of a group. */
function membersOf(group: string, commands: readonly Command[]): readonly string[] {
  const depth = group === "" ? 1 : group.split(" ").length + 1
  return [
    ...new Set(
      commands
        .filter(({ name }) => group === "" || name.startsWith(`${group} `))
        .map(({ name }) => name.split(" ").slice(0, depth).join(" ")),
    ),
  ].toSorted()
}

function chapterLines(names: readonly string[]): string {
  const told = chapters.flatMap(([, some]) => some)
  return [...chapters, ["Other Commands", names.filter((name) => !told.includes(name))] as const]
    .map(([title, some]) => chapterText(title, some))
    .join("")
}

const chapterText = (title: string, names: readonly string[]): string =>
  `${title}:\n${names.map((name) => `  ${(name.split(" ").at(-1) ?? "").padEnd(15)} ${summaries[name]?.does ?? ""}\n`).join("")}\n`

/** `kubectl options`. */
export const optionsHelp = (): string =>
  `The following options can be passed to any command:\n\n${optionLines(commonFlags)}`

const empty: Readonly<Record<Flag["type"], string>> = {
  bool: "false",
  text: "''",
  whole: "0",
  duration: "0s",
  list: "[]",
  array: "[]",
}

function optionLines(flags: readonly Flag[]): string {
  return flags
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ name, short, type }) => {
      const { usual, text } = flagText(name)
      const value = usual === undefined ? empty[type] : type === "text" ? `'${usual}'` : usual
      return `    ${short === undefined ? "" : `-${short}, `}--${name}=${value}:\n        ${text}${text.endsWith("…") ? "" : "."}\n`
    })
    .join("\n")
}
