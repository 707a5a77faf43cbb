import { print } from "../../../machine/command-kit/effects.ts"
import { outputFlag, type Command } from "../command.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import { readKubeconfig, textIn } from "../kubeconfig.ts"
import { tableStyle, tabulate } from "../../../machine/command-kit/tabwriter.ts"

/** `kubectl config get-contexts [NAME ...]`. */
export const configGetContexts: Command = {
  name: "config get-contexts",
  local: true,
  flags: [outputFlag, { name: "no-headers", type: "bool" }],
  *run({ flags, args }) {
    const output = flags.text("output")
    if (output !== "" && output !== "name")
      throw commandError(
        `--output ${output} is not available in kubectl config get-contexts; resetting to default output format`,
      )
    const { contexts, currentContext } = yield* readKubeconfig(flags, true)
    const names = (args.length > 0 ? args : contexts.map(({ name }) => name)).toSorted()
    const rows = names.flatMap((name) => {
      const context = contexts.find((each) => each.name === name)
      if (!context) return []
      return [
        output === "name"
          ? name
          : [
              name === currentContext ? "*" : "",
              name,
              ...["cluster", "user", "namespace"].map((field) => textIn(context.value, field)),
            ].join("\t"),
      ]
    })
    const header = output === "name" || flags.bool("no-headers") ? [] : ["CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE"]
    yield* print(
      output === "name" ? rows.map((row) => `${row}\n`).join("") : tabulate([...header, ...rows], tableStyle),
    )
    const missing = names.filter((name) => !contexts.some((each) => each.name === name))
    if (missing.length > 0)
      throw new CommandError(missing.map((name) => ({ type: "text", message: `context ${name} not found` })))
  },
}

/** `kubectl config get-clusters` and `get-users`: list the names of the entries. */
function namesCommand(name: string, section: "clusters" | "users"): Command {
  return {
    name,
    local: true,
    flags: [],
    *run({ flags }) {
      const { [section]: all } = yield* readKubeconfig(flags, true)
      yield* print(["NAME", ...all.map((each) => each.name).toSorted()].map((line) => `${line}\n`).join(""))
    },
  }
}

export const configGetClusters = namesCommand("config get-clusters", "clusters")
export const configGetUsers = namesCommand("config get-users", "users")
