import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import type { Flag } from "../../../machine/command-kit/flags.ts"
import { commonFlags, flagsNotSimulated, ownFlagsNotSimulated, type Command } from "../command.ts"
import { commands } from "../commands/index.ts"
import { notSimulatedCommands } from "../commands/not-simulated.ts"
import { commandGroups } from "./summaries.ts"

const page = "../../../../docs/kubectl.md"

const codes = (names: readonly string[]): string => names.map((name) => `\`${name}\``).join(", ")
const long = (names: readonly string[]): string => codes(names.map((name) => `--${name}`).toSorted())
const flagList = (flags: readonly Flag[]): string => long(flags.map(({ name }) => name))
const table = (header: string, rows: readonly (readonly [string, string])[]): string =>
  [`| ${header} |`, "|---|---|", ...rows.map((cells) => `| ${cells.join(" | ")} |`)].join("\n")

const simulated = commands.filter((command) => !notSimulatedCommands.includes(command))

const groupOf = ({ name }: Command): string =>
  commandGroups.find(([, names]) => names.includes(name.replace(/ .*/, "")))?.[0] ?? "Other Commands"

function groupSection(title: string): string {
  const members = simulated
    .filter((command) => groupOf(command) === title)
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
  const rows = members.map(({ name, flags }) => [codes([name]), flagList(flags)] as const)
  return `### ${title.charAt(0)}${title.slice(1).toLowerCase()}\n\n${table("Command | Flags", rows)}`
}

/** Flags that no command has. The others of the list are in the table of the commands that have them. */
const missingEverywhere = flagsNotSimulated.filter(
  (name) => !commands.some(({ flags }) => flags.some((flag) => flag.name === name)),
)

/** The generated parts of the page, by the name in the comments that enclose each. */
const parts: Readonly<Record<string, string>> = {
  unsupported: [
    `These commands are unavailable: ${codes(notSimulatedCommands.map(({ name }) => name))}.`,
    table("Command | Flags that are not simulated", [
      ["All", long(missingEverywhere)],
      ...Object.entries(ownFlagsNotSimulated).map(([name, flags]) => [codes([name]), long(flags.split(" "))] as const),
    ]),
  ].join("\n\n"),
  commands: [
    `Every command takes ${flagList(commonFlags)}. Those with \`--output\` also take \`--show-managed-fields\`.`,
    ...[...commandGroups.map(([title]) => title), "Other Commands"].map(groupSection),
  ].join("\n\n"),
}

test("the manual lists kubectl's commands and flags as the source has them (update with -u)", async () => {
  const markdown = readFileSync(new URL(page, import.meta.url), "utf8").replaceAll(
    /<!-- (\w+) -->[^]*?<!-- \/\1 -->/g,
    (_, name: string) => `<!-- ${name} -->\n\n${parts[name]}\n\n<!-- /${name} -->`,
  )
  for (const { name } of commands) expect(markdown).toContain(codes([name]))
  await expect(markdown).toMatchFileSnapshot(page)
})
